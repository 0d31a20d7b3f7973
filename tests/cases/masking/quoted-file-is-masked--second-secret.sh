# The excerpt for a password in a config also hides another one on the same line.
. "$LIB/lib.sh"

put stack.yml <<'YAML'
services:
  web: {image: "example/web:1.4", configs: [site]}
configs:
  site: {file: ./site.conf}
YAML
echo 'password = "Rt5kQp93xVb7"; token = "walnutharbor"' > site.conf
echo 'nodes: {m1: {role: manager}}' > nodes.yml
commit

run check
says 'secret-in-config'; lacks 'Rt5kQp93xVb7|walnutharbor'
