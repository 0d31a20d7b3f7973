# A push is judged by what is pushed, whatever is checked out.
. "$LIB/hooks.sh"
shop
commit
git switch -qc wrong; echo '    portz: []' >> stack.yml; commit
git switch -qc later; sed -i s/1.4/1.5/ stack.yml; commit
git switch -q main
try_push main wrong; exits 1; says portz
try_push wrong later; exits 0
