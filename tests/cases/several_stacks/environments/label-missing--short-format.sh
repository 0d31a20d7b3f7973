# A line of `--format short` names the environment, unless all of them have the finding.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0", privileged: true, deploy: {replicas: "${N}"}}}' > stack.yml
echo N=1 > staging.env
echo N=two > production.env
printf 'staging production:\n\tset -a; . ./$@.env; docker --context $@ stack deploy -c stack.yml shop\n' > Makefile
run check --format short; exits 1
says '; in shop \(production\) \[variable-type\]'; says '`privileged` \[key-ignored\]'
