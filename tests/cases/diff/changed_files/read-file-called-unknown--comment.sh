# Only a comment changes, in a file that is read in full.
. "$LIB/lib.sh"
. "$LIB/two_stacks.sh"
mount_routes
site wiki outer
commit
echo '# Ask the office before you edit this.' >> routes/main.yml
run diff HEAD --fail-on warning
exits 0
verdict ✓
