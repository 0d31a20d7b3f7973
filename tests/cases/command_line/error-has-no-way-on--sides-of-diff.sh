# A side that `diff` does not take in this form gets the form that works.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' | put stack.yml
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
commit
git tag v1
sed -i 's/1\.4/1.5/' stack.yml; commit; git tag v2
attempt diff v1 v3; exits 2; says 'Git has no such revision'
attempt diff v1:stack.yml stack.yml; exits 2; says '`swarm-plan diff v1`'
git tag shop
run diff v1 shop; exits 0; says '1\.4 → 1\.5'
attempt diff --detailed-exitcode; exits 2; says '`--exit-code`'
attempt plan --inventory nodes.yml; exits 2; says 'cannot read nodes.yml'
