# The script moves together with its stack and its ignored `.env`.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
sed -i 's/1.4/${TAG}/' stack.yml; sed -i '1i set -a; . ./.env' deploy.sh
mkdir store; mv stack.yml deploy.sh store; commit
git mv store market
run check --new --fail-on warning; exits 0
run diff HEAD; says '^✓'
