# The log says why a call was not followed, and why a changed script has an unknown effect.
. "$LIB/lib.sh"
printf 'docker stack deploy -c stack.yml shop || ./deploy.sh\n' > deploy.sh
printf 'docker stack deploy -c "$(find-stack)" blog\n' > release.sh
echo 'services: {web: {image: "example/web:1.4"}}' > stack.yml
commit
echo 'if true; then' >> release.sh

SWARM_PLAN_LOG=debug run diff HEAD
says 'does not follow the call of deploy.sh in deploy.sh, because it is recursive'
says 'cannot follow release.sh:1: this line deploys a stack file that was not found'
says 'the effect of the change to release.sh is unknown'
