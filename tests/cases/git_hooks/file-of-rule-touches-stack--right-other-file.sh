# A file that no rule reads touches no stack.
. "$LIB/lib.sh"

put stack.yml <<'YAML'
services:
  web: {image: "example/web:1.4", configs: [site]}
configs:
  site: {file: ./conf/site.ini}
YAML
put notes/todo.txt <<< 'Hello'
commit

put notes/todo.txt <<< 'Goodbye'
run check --changed notes/todo.txt
exits 0
silent
run check --changed stack.yml
says 'missing-file'
