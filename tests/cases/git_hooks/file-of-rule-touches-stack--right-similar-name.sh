# A file with nearly the name of a missing one only improves the help, so adding it touches no stack.
. "$LIB/lib.sh"

put stack.yml <<'YAML'
services:
  web: {image: "example/web:1.4", configs: [site]}
configs:
  site: {file: ./conf/settings.ini}
YAML
put conf/other.txt <<< 'Hello'
commit

put conf/setings.ini <<< 'workers = 2'
git add -A
run check --changed conf/setings.ini
silent
run check
says 'did you mean `\./conf/setings\.ini`'
