# Each service has one row with its own edits, and the verdict counts them.
. "$LIB/lib.sh"
export COLUMNS=80
stack() {
    echo services:
    for name in app{10..21}; do
        echo "  $name: {image: 'registry.example.org/shop/$name:$1', environment: {RELEASE: v$1}}"
    done
}
echo 'docker stack deploy --with-registry-auth -c stack.yml shop' > deploy.sh
stack 1.4 > stack.yml
commit
stack 1.5 | sed '/app21/s/RELEASE/DB_PASSWORD: Xk29fjq0Zr81LmA, &/' > stack.yml

run diff HEAD
[ "$(wc -l <<< "$out")" -le 55 ] || fail 'the report is long'
for name in app{10..20}; do says "$name will restart with downtime ~ image: [^ ]*:1.4 → 1.5"; done
says '\+ environment: DB_PASSWORD'; says '12 services will restart'

run diff HEAD -v
out=${out%%Swarm updates these*} # The chart names each service again.
for name in app{10..21}; do once "↻ $name"; once "shop/$name:1.4 → 1.5"; done
