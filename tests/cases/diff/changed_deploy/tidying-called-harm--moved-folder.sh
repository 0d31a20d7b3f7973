# No command names the stack, so moving its folder changes only the name that we infer.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
rm deploy.sh; mkdir store; mv stack.yml store; commit
mv store market
run diff HEAD --fail-on warning; exits 0
git add -A
run check --new --fail-on warning; exits 0
verdict ✓
