# `--show-secrets` shows the changed lines of a config as they are.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  app: {image: "example/app:1.0", configs: [own]}
configs:
  own: {file: ./site.conf, name: own_v1}
END
put site.conf <<'END'
server {
    listen 80;
    gzip off;
    server_name walnut.example.org;
    proxy_pass http://maple:8000;
}
END
commit
sed -i s/own_v1/own_v2/ stack.yml
sed -i 's/off/on/; s/walnut/cedar/; s/maple:8000/willow:8001/' site.conf
run diff main -v --show-secrets; exits 0
says 'server_name cedar\.example\.org;'; says 'proxy_pass http://willow:8001;'; lacks 'git diff'
