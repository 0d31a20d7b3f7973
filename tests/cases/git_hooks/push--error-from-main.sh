# An error that a merge or a rebase takes over from the default branch is old.
. "$LIB/hooks.sh"
shop
commit
git switch -qc topic; echo one > notes.txt; commit; git branch pushed
git switch -q main; echo '    portz: []' >> stack.yml; commit; git update-ref refs/remotes/origin/main main
git switch -q topic; git merge -q -m merge main
try_push pushed topic; exits 0
git reset -q --hard pushed; git rebase -q main
try_push pushed topic; exits 0
echo '    inti: true' >> stack.yml; commit
try_push pushed topic; exits 1; says inti
