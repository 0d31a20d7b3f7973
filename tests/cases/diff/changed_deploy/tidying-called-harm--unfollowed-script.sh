# The script still deploys, but we can no longer tell which file.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
commit
echo 'docker stack deploy -c "$(pick-file)" shop' > deploy.sh; git add -A
run diff HEAD --fail-on warning; exits 0; verdict '?'
