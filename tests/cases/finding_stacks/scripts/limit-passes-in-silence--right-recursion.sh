# A script calls itself through another one, which is no cut. Its stack is checked, and no limit is named.
. "$LIB/lib.sh"
printf 'services:\n  site:\n    image: example/site:1.4\n' > stack.yml
echo 'docker stack deploy -c stack.yml shop || ./retry.sh' > deploy.sh
echo 'sleep 5; ./deploy.sh' > retry.sh
run check; verdict ✓; lacks 'stops at'
