# The warning outlasts commits to other files and other edits of the stack. Only CI looks that far back.
. "$LIB/hooks.sh"
shop_with_database
commit
sed -i s/15.8/16.4/ stack.yml; commit; failed=$(git rev-parse --short=8 HEAD)
for _ in {1..25}; do git commit -q --allow-empty -m more; done
sed -i s/16.4/16.5/ stack.yml
SWARM_PLAN_LOG=debug hook; exits 0; lacks 'image-major-jump|opening commit'
ci_push; exits 0; verdict '!'; says "$failed.*image-major-jump"
echo 1 > app.txt; ci_push --fail-on warning; exits 1; says "$failed"

# The comment has done its job once it was pushed.
sed -i 's/16.5/& # swarm-plan: ignore[image-major-jump: 16] migrated/' stack.yml
ci_push --fail-on warning; exits 0
sed -i 's/ #.*//' stack.yml
ci_push --fail-on warning; exits 0; lacks image-major-jump
