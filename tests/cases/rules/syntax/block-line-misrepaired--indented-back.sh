# If the lines can be nothing but a part of the block, the fix indents them.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  api:
    image: example/api:1.4
    command: >
        serve
      --quiet
      --port 80
    stop_grace_period: 20s
END
run check; exits 1; says 'indent the line with 8 spaces, and move the next line with it'
run check --fix --unsafe-fixes; exits 0
run config; says 'serve - --quiet - --port'
