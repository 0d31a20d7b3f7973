# A shell sources an env file for one stack, and Make includes it for another. Make would keep quotes as a part of the value, so no
# fix gives that stack a new warning.
. "$LIB/lib.sh"
printf 'set -a\n. ./java.env\ndocker stack deploy -c api.yml api\n' | put deploy.sh
printf 'include java.env\nexport\ndeploy:\n\tdocker stack deploy -c jobs.yml jobs\n' | put Makefile
echo 'HEAP=-Xms1g -Xmx2g' | put java.env
for name in api jobs; do
    printf 'services:\n  app:\n    image: example/app:3.0\n    environment: {HEAP: "${HEAP:--Xmx512m}"}\n' | put "$name.yml"
done
commit
run check jobs --format json; holds 'not errors and not warnings'
run check api; says env-line-misread
run check --fix --unsafe-fixes; says 'not fixed: the stack .jobs. also reads'
run check jobs --format json; holds 'not errors and not warnings'
