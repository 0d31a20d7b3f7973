# A label that moves below `deploy` is printed once.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
sed -i '3a\    labels: {team: checkout}' stack.yml; commit
sed -i 's/labels: .*/deploy: {&}/' stack.yml
run diff HEAD; says 'checkout \(moved from labels\)'; lacks 'checkout.*checkout'
