# A value becomes a variable. Nothing changes unless that variable is set.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
commit
sed -i 's/LEVEL: info/LEVEL: ${LOG_LEVEL:-info}/' stack.yml
run diff HEAD --exit-code; exits 0; verdict ✓; says 'might restart if `LOG_LEVEL` is set'
commit
sed -i 's/LOG_LEVEL/VERBOSITY/' stack.yml
run diff HEAD; says 'LOG_LEVEL:-info. → ..VERBOSITY'
