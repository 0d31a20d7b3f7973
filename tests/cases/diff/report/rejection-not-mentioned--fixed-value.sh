# The manager rejected the old value, although the file could be loaded.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
sed -i '3a\    deploy: {restart_policy: {condition: always}}' stack.yml; commit
sed -i s/always/any/ stack.yml
run diff HEAD; exits 0; verdict ✓; says 'no longer rejects'
