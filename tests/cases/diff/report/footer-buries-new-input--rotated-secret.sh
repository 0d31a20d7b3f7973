# An external secret keeps its key and gets a new name, which someone has to create.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
commit
sed -i s/db_v1/db_v2/ stack.yml
for format in human markdown html; do run diff HEAD --format $format; says 'now needs the secret db.?_v2'; done
