# The page has every error of the rejected stack. `--maintenance` still has no page.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web: {image: example/web:1.4, enviroment: {LEVEL: debug}}
  api: {image: example/api:1.4, depends_on: {web: {condition: service_started}}}
END
run plan -c stack.yml -s shop --format html; exits 1
out=$(grep 'id="summary"' <<< "$stdout"); says 'enviroment'; says 'depends_on'
attempt plan -c stack.yml -s shop --format html --maintenance; exits 1
[ -z "$stdout" ] || fail 'it prints a report'
