# What is not staged stops no commit: a typo, a deleted file, a further stack, or an edit that Git is told to skip.
. "$LIB/hooks.sh"
shop
echo 'for it in *.yml; do docker stack deploy -c "$it" "${it%.yml}"; done' > deploy.sh
try_release() { git checkout -q stack.yml; sed -i "s/web:.*[0-9]/web:$1/" stack.yml; git add stack.yml; eval "$2"; try_commit; exits 0; says ✓; }
commit
try_release 2 'echo "    portz: []" >> stack.yml'
try_release 3 'rm stack.yml'
try_release 4 'sed s/image/imaeg/ stack.yml > draft.yml'
try_release 5 'git update-index --skip-worktree stack.yml; echo "    portz: []" >> stack.yml'
