# Each form in GitLab gives COUNT the value 3, or makes it unknown. The global value never reaches the deploy.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0", deploy: {replicas: "${COUNT}"}}}' > stack.yml
deploy='script: [docker stack deploy -c stack.yml shop]'
# form known|unknown LINES...
form() {
    printf '%s\n' 'variables: {COUNT: three}' "${@:2}" > .gitlab-ci.yml
    run check --format json; holds 'not errors and [it["evidence"] for it in report["stacks"]] == ["deployed"]'
    run config shop
    if [ "$1" = known ]; then says 'replicas: 3'; else lacks 'replicas: [0-9]'; fi
}
echo ".release: {$deploy}" | put ci/release.yml
commit
form known 'include: [{local: /ci/release.yml}]' 'live: {extends: .release, variables: {COUNT: 3}}'
form known 'include: ci/*.yml' '.big: {variables: {COUNT: 3}}' 'live: {extends: [.release, .big]}'
rm -r ci
form known ".a: {$deploy}" 'live:' '  variables: {COUNT: 3}' '  script:' '    - !reference [.a, script]'
form known '.a: {variables: {COUNT: 3}}' 'live:' '  variables: !reference [.a, variables]' "  $deploy"
form known ".a: &a {$deploy}" 'live: {<<: *a, variables: {COUNT: 3}}'
form known 'default: {before_script: [export COUNT=3]}' "live: {$deploy}"
form known "live: {$deploy, rules: [{if: \$CI_COMMIT_TAG, variables: {COUNT: 3}}]}"
form known "live: {$deploy, parallel: {matrix: [{COUNT: [3]}]}}"
form known "live: {$deploy, variables: {BIG: 3, COUNT: \$BIG}}"
form unknown "live: {$deploy, inherit: {variables: false}}"
form unknown 'include: [{project: ops/ci, file: a.yml}]' "live: {$deploy, extends: .remote}"
form unknown 'size: {script: [./measure > size.env], artifacts: {reports: {dotenv: size.env}}}' "live: {$deploy}"
form unknown 'workflow: {rules: [{if: $CI_COMMIT_TAG, variables: {COUNT: 3}}]}' "live: {$deploy}"
commit
sed -i 's/COUNT: 3/COUNT: 0/' .gitlab-ci.yml
run diff --git HEAD; lacks '✓'; says 'gitlab-ci.yml'
