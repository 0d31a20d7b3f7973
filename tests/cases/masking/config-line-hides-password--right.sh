# `diff -v` shows an edited limit with the name of its setting.
. "$LIB/lib.sh"
version() {
    printf 'server {\n  client_max_body_size %s;\n}\n' "$2" > nginx.conf
    printf 'services:\n  app: {image: "example/app:1.0", configs: [own]}\nconfigs:\n  own: {file: ./nginx.conf, name: own_v%s}\n' "$1" > stack.yml
}
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
version 1 10m
commit
version 2 50m
run diff main -v
says 'app will restart'
says 'client_max_body_size 50m'; lacks 'git diff'
