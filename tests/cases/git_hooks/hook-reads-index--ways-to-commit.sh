# The first commit, `-a` and named paths each have an index of their own.
. "$LIB/hooks.sh"
shop
git init -q -b main
echo one > notes.txt
echo '    portz: []' >> stack.yml; git add -A; sed -i /portz/d stack.yml
try_commit; exits 1
try_commit -a; exits 0
echo '    portz: []' >> stack.yml; echo two > notes.txt
try_commit -a; exits 1
git add -A
try_commit notes.txt; exits 0
git worktree add -q ../other; cd ../other
echo '    portz: []' >> stack.yml; git add -A; sed -i /portz/d stack.yml
try_commit; exits 1
