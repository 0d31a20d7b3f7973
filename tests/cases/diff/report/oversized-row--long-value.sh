# A long value is cut to the part that differs, and `-v` shows all of it.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
sed -i "s/LEVEL: info/TOOLS: $(seq -s : 1000 1200)/" stack.yml; commit
sed -i s/:1100:/:middle:/ stack.yml
run diff HEAD; says middle; lacks '1001|1199'
run diff HEAD -v; says 1001; says 1199
