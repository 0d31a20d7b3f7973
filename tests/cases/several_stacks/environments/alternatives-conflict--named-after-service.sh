# Two files are named after the same proxy, so only one of them runs. Stacks that merely both have a database do not
# exclude each other.
. "$LIB/lib.sh"
stack() {
    put "$1" <<END
services:
  $2: {image: "$3", ports: ["$4:$4"], networks: [public], deploy: {replicas: 1}}
  $5: {image: "example/$5:1.0", networks: [public]}
networks: {public: {external: true}}
END
}
stack traefik.yml traefik traefik:v3.6 80 certificates
stack traefik-host.yml traefik traefik:v3.6 80 logs
run check; lacks 'also published'
stack blog.yml db postgres:17 5432 blog
stack wiki.yml db postgres:17 5432 wiki
run check; says 'port 5432/tcp is also published'; lacks 'port 80/tcp is also published'
