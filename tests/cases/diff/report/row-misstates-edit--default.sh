# The row says that the new version is only a default.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
sed -i 's/1.4/${TAG:-1.4}/' stack.yml; commit
sed -i s/1.4/1.5/ stack.yml
run diff HEAD; verdict ✓; says 'TAG:-1.4. → ..TAG:-1.5'
