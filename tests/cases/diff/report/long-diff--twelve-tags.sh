# A service without a finding takes one line. With `-v` it has one row too, although all share an edit.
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
[ "$(wc -l <<< "$out")" -le 30 ] || fail 'the report is long'
for name in app{10..20}; do says "shop_$name image 1.4 → 1.5[^;]*; with downtime"; done
says 'DB_PASSWORD added'; says 'Use -v'

run diff HEAD -v
out=${out%%Swarm updates these*} # The chart names each service again.
for name in app{10..21}; do once "restart  shop_$name"; once "shop/$name:1.4 → 1.5"; done
once 'v1.4 → v1.5'
