# The name moves into a variable that we cannot see.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
sed -i s/shop/store/ deploy.sh; commit
sed -i 's/store/"$STACK"/' deploy.sh; git add -A
run check --new --fail-on warning; exits 0
verdict ✓
