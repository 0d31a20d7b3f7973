# No line is shown of a list of accounts, a private key, a binary file, a secret, or the untracked target of a link.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo local.ini > .gitignore
ln -s local.ini linked.ini
put stack.yml <<'END'
services:
  api:
    image: example/api:1.4
    configs: [users, tls, logo, both, linked, plain]
    secrets: [both]
configs:
  users: {file: ./users, name: users_v1}
  tls: {file: ./tls.conf, name: tls_v1}
  logo: {file: ./logo, name: logo_v1}
  both: {file: ./both.ini, name: both_v1}
  linked: {file: ./linked.ini, name: linked_v1}
  plain: {file: ./plain.ini, name: plain_v1}
secrets:
  both: {file: ./both.ini, name: both_secret_v1}
END
write() {
    echo "ann:$1" > users
    printf 'colour = %s\n-----BEGIN %s KEY-----\n' "$1" PRIVATE > tls.conf
    printf 'colour = %s\n\0' "$1" > logo
    echo "flavour = $1" > both.ini
    echo "shade = $1" > local.ini
    echo "size = $2" > plain.ini
}
write apricot 2m
commit
write bilberry 20m
sed -i s/_v1/_v2/ stack.yml
run diff HEAD -v --show all; says 'size = 20m'; lacks 'apricot|bilberry|users:1|colour|flavour|shade'
