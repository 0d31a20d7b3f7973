# Eight levels of calls are followed. Beyond those, the report names the limit.
. "$LIB/lib.sh"
stack() { printf 'services:\n  web:\n    image: example/web:1.4\n' > "$1"; }
stack shop.yml
# chain CALLS
chain() {
    echo './step1.sh shop.yml' > deploy.sh
    for ((n = 1; n < $1; n++)); do echo "./step$((n + 1)).sh \"\$1\"" > "step$n.sh"; done
    echo "docker stack deploy -c \"\$1\" orchard" > "step$1.sh"
}
chain 8
run check --format json
holds '[it["name"] for it in report["stacks"]] == ["orchard"] and "step" not in json.dumps(report["not_checked"])'

put other/stack.yml < shop.yml
echo 'docker stack deploy -c stack.yml other' > other/up.sh
for calls in 9 14; do
    chain "$calls"
    run check; says 'stops at 8 levels of scripts'
done
