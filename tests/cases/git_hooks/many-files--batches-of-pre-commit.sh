# pre-commit starts the hook for each batch of names. The first run checks all, unless files are chosen or excluded.
. "$LIB/hooks.sh"
[ -d /proc/self ] || exit 0
shop
echo '    portz: []' >> stack.yml
echo 'repos: [{repo: x, hooks: [{id: swarm-plan}]}]' > .pre-commit-config.yaml
mkdir lib; touch .first lib/{1..296}.c
commit
put ../pre-commit <<'END'
while read -r -a names; do
    PRE_COMMIT=1 "$SWARM_PLAN" check --new --changed "${names[@]}" > /dev/null
    printf %s $?
done < <(git ls-files | xargs -n 100)
END
batches() { last="pre-commit $*"; out=$(bash ../pre-commit "$@"); }
batches run --all-files; says 100
batches run --files; says 101
rm .first
batches run --all-files; says 101
touch .first; echo 'exclude: ^docs/' >> .pre-commit-config.yaml
batches run --all-files; says 101
