# A finding is repeated if its level fails the job, and the suggested comment ends that.
. "$LIB/hooks.sh"
shop
printf '    deploy: {mode: replicated}\n  mailer:\n    image: example/mailer:1.0\n' >> stack.yml
commit
sed -i s/replicated/global/ stack.yml; ci_push; exits 1
echo 1 > app.txt; ci_push; exits 0; says 'ignore\[service-mode-changed\]'
sed -i '/mode:/i\    # swarm-plan: ignore[service-mode-changed] recreated' stack.yml
ci_push --fail-on warning; exits 0; lacks service-mode-changed

sed -i /mailer/d stack.yml; commit
echo 2 > app.txt; ci_push; exits 0; lacks mailer
echo 3 > app.txt; ci_push --fail-on warning; exits 1; says orphaned-service
