# An empty value usually comes from a variable that is not set.
. "$LIB/lib.sh"
for error in "rpc error: code = Unknown desc = value '' is invalid" 'service web: undefined network ""' "invalid size: ''"; do
    run explain "$error"; exits 0; says 'export the variable'
done
run explain "rpc error: code = Unknown desc = value '\"a\"' is invalid"; exits 0; lacks variable
