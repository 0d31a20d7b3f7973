# A label that moves below `deploy` takes one line.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
sed -i '3a\    labels: {team: checkout}' stack.yml; commit
sed -i 's/labels: .*/deploy: {&}/' stack.yml
run diff HEAD; says '1 label moved to deploy.labels'; lacks checkout
