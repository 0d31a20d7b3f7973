# Paths and URLs are masked, apart from a short number, and a block of secrets ends with its bracket.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  api: {image: "example/api:1.4", configs: [app]}
configs:
  app: {file: ./app.conf, name: app_v1}
END
echo 'workers = 4' > app.conf; commit
put app.conf <<'END'
tokens {
ann {
}
bob apricot
}
root = /etc/k8s/v1/api/site.d
url = https://s3.example.org:9000/api/v2/Users/me?pageSize=20
hook = https://chat.example.org/T01/Vq7mZr41xKpe/ab
seed=x7@Kp&2q(Zr9)/a
END
sed -i s/_v1/_v2/ stack.yml
run diff HEAD -v; says 'root = \*\*\*'; says 'url = [*:]*=20'; lacks 'k8s|example.org'
says 'hook = \*\*\*'; says 'seed=\*\*\*'; lacks 'apricot|Vq7m|Zr9'
