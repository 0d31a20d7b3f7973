# With a top-level `files`, pre-commit passes no stack to its hooks. The offered entry must check them all the same.
. "$LIB/hooks.sh"
shop_with_program
printf 'files: \\.py$\nrepos:\n- {repo: meta, hooks: [{id: identity}]}\n' > .pre-commit-config.yaml
run init --hook; exits 1
offered_lines >> .pre-commit-config.yaml
commit
echo '    portz: []' >> stack.yml
git add -A
PRE_COMMIT=1 hook; exits 1; says portz

# `--all-files` passes no names to that entry either. An old error only counts with that option.
[ -d /proc/self ] || exit 0
commit
echo 'PRE_COMMIT=1 swarm-plan check --new --changed; echo "exit code $?"' > ../pre-commit
pre_commit() { last="pre-commit $*"; out=$(bash ../pre-commit "$@"); }
pre_commit run --all-files; says portz; says 'exit code 1'
pre_commit run; says 'exit code 0'
