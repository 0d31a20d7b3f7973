# A password that a change adds gets one note and one help in `diff` and in the hook too. `-v` keeps the notes apart.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'services: {api: {image: "example/api:1.4"}}' > stack.yml
commit
put stack.yml <<'END'
services:
  api: {image: "example/api:1.4"}
  db:
    image: postgres:17.5
    volumes: ["data:/var/lib/postgresql/data"]
    deploy: {placement: {constraints: [node.hostname == alder]}}
    environment: {POSTGRES_PASSWORD: Xq7Lm2Vw9RtKp4Zc}
volumes: {data: {}}
END
run diff HEAD; once '= note:'; once '= help:'; says 'committed, replace it.*in the database too'
hook stack.yml; once '= note:'; once '= help:'; says 'committed, replace it.*in the database too'
run diff HEAD -v; says 'note:.*note:'
