# The last of three values wins before the repair, and after it.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
x-c: &c {hostname: first, user: first}
x-b: &b {hostname: second, user: second}
x-a: &a {hostname: third}
services:
  web:
    image: example/web:1.0
    <<: *c
    <<: *b
    <<: *a
    environment:
      - LEVEL=info
      - LEVEL=debug
      - LEVEL=info
    dns: [10.0.0.1, 10.0.0.2, 10.0.0.1]
END
run check --fix; exits 0
run specs; says 'LEVEL=info'; says '"Hostname": "third"'; says '"User": "second"'; says '10\.0\.0\.1.*10\.0\.0\.2'

printf 'services:\n  web:\n    image: a:1\n    image: a:2\n    image: a:1\n' > stack.yml
run check --fix; says 'fixed nothing'
