# Of several `add` commands at once, each either saves its entry or fails. Their order does not matter.
. "$LIB/lib.sh"
names=(blog mail shop wiki)
for name in "${names[@]}"; do
    echo 'services: {web: {image: "example/web:1.4"}}' > "$name.yml"
done
echo 'fail-on = "error"' > swarm-plan.toml
commit

declare -A processes
for name in "${names[@]}"; do
    "$SWARM_PLAN" add "$name" -c "$name.yml" > "$HOME/$name.log" 2>&1 &
    processes[$name]=$!
done
for name in "${names[@]}"; do
    if wait "${processes[$name]}"; then
        grep -q "$name.yml" swarm-plan.toml || fail "the entry of $name is lost"
    else
        grep -q 'run the command again' "$HOME/$name.log" || fail "$(cat "$HOME/$name.log")"
    fi
done
grep -q '\.yml' swarm-plan.toml || fail 'no command has saved its entry'
