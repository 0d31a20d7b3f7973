# A linked work tree uses the hooks of its repository, and `core.hooksPath` can name another private folder.
. "$LIB/hooks.sh"
shop_with_program
git worktree add -q ../second
cd ../second
run init --hook; exits 0
[ -x ../shop/.git/hooks/pre-commit ] || fail 'the hook is not in the common folder'
echo '    portz: []' >> stack.yml
real_commit; exits 1; says 'portz'

git config core.hooksPath local/hooks
run init --hook; exits 0; says 'wrote local/hooks/pre-commit'
real_commit; exits 1; says 'portz'
