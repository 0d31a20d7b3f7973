# `diff` and the hook warn if a health check or a command still reads a removed variable, but not if it can do without.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
stack() {
    put stack.yml <<END
services:
  search:
    image: example/search:3.2
    environment: {$1}
    command: [sh, -c, '$2']
    healthcheck:
      test: curl -fsS -u "\$\$LOGIN" http://127.0.0.1:9200/
END
}
stack 'LOGIN: admin, MODE: fast' 'exec search "$$MODE"'
commit
stack 'MODE: fast' 'exec search "$$MODE"'
run diff HEAD; says 'health check of .search. still reads .LOGIN.'; verdict '!'
hook stack.yml; says 'read-variable-removed'
stack 'LOGIN: admin' 'exec search "$$MODE"'
run diff HEAD; says 'command of .search. still reads .MODE.'; verdict '!'
for script in 'exec search "$${MODE:-slow}"' 'MODE=slow; exec search "$$MODE"' '[ -z "$$MODE" ] || tune "$$MODE"; exec search' 'exec search "$$MODE_2"' \
    ': "$${MODE:=slow}"; exec search "$$MODE"' 'for MODE in a b; do search "$$MODE"; done' 'exec search "$${SPEED:-$$MODE}"' \
    'export $$(cat /etc/defaults); exec search "$$MODE"'; do
    stack 'LOGIN: admin' "$script"
    run diff HEAD; says 'search'; lacks 'still reads'
done
stack 'LOGIN: admin' 'SEARCH_MODE=$$MODE exec search'
run diff HEAD; says 'still reads .MODE.'
stack 'LOGIN: admin, JAVA_OPTS: -Xmx1g' 'exec java $$JAVA_OPTS -jar search.jar'
commit
stack 'LOGIN: admin' 'exec java $$JAVA_OPTS -jar search.jar'
run diff HEAD; says 'JAVA_OPTS'; lacks 'still reads'
