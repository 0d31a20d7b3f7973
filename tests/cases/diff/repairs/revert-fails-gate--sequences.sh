# Only the way back to what ran is a warning.
. "$LIB/hooks.sh"
shop_with_database
commit
version() { sed -i "s/postgres:1[0-9.]*/postgres:$1/" stack.yml; }

version 16.4; commit; refused=$(git rev-parse --short=8 HEAD)
echo 'print(1)' > app.py; commit
version 16.5; commit
version 14.2; run diff HEAD; exits 1
version 15.8; run diff HEAD; exits 0; verdict '!'; says "reverts $refused.*never ran"
hook; exits 0; says "reverts $refused"
commit

# The second attempt is as wrong as the first, and its revert as right.
version 16.5; run diff HEAD; exits 1; commit
version 15.8; run diff HEAD; exits 0

# Only commits that touch the stack count. After 20 more of those, the upgrade has probably been made by hand.
for _ in {1..20}; do git commit -q --allow-empty -m more; done
run diff HEAD; exits 0
for minor in {6..25}; do version "16.$minor"; commit; done
version 15.8; run diff HEAD; exits 1
