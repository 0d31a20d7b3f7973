# The old fault does not stop a sound new service.
. "$LIB/lib.sh"
. "$LIB/two_stacks.sh"
site wiki public
commit
site blog outer
hook shop.yml
exits 0
verdict ✓
