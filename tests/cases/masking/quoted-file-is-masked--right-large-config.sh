# A config with more tokens than are searched for doesn't unmask a repeat of the stack's own password.
. "$LIB/lib.sh"

put stack.yml <<'YAML'
services:
  web:
    image: example/web:1.4
    environment: {DB_PASSWORD: walnut-harbor-77}
    configs: [site]
    bogus: walnut-harbor-77
configs:
  site: {file: ./site.conf}
YAML
echo 'password: Zq81LmXw04TbQ' > site.conf
seq 10005 | sed 's/.*/# token: Xq7Lm2Vw9RtKp4Zc/' >> site.conf
echo 'nodes: {m1: {role: manager}}' > nodes.yml
commit

run check
says 'bogus'; lacks 'walnut-harbor'
