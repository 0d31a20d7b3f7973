# The only file in `stacks` has the same name as it would have next to other files.
. "$LIB/lib.sh"
echo 'services: {web: {image: "nginx:1.28", deploy: {mode: global}}}' | put stacks/monitoring.yml
commit

run plan; verdict '✓ monitoring:'
run plan monitoring; verdict '✓ monitoring:'
run plan -c stacks/monitoring.yml; verdict '✓ monitoring:'
run plan -s metrics; verdict '✓ metrics:'

sed -i s/1.28/1.29/ stacks/monitoring.yml
run diff HEAD --format json; holds 'list(outcomes) == ["monitoring_web"]'

# Earlier releases saved the changes of this file under the name `stacks`.
run diff HEAD stacks/monitoring.yml -s stacks -o ../saved.json
run diff HEAD stacks/monitoring.yml --check ../saved.json; exits 0
run diff HEAD -o ../all.json; sed -i "s/monitoring\([_\"]\)/stacks\1/g" ../all.json
run diff HEAD --check ../all.json; exits 0
run diff HEAD stacks/monitoring.yml -s other --check ../saved.json; exits 1; says "-s stacks"
run diff HEAD stacks/monitoring.yml -s stacks --check ../saved.json; exits 0

mv stacks wiki
run plan -c wiki/monitoring.yml; verdict '✓ wiki:'
