# The rule follows a job into `ssh` and a script, and past commands that only print or clean up. Any other command might be a check.
. "$LIB/lib.sh"
for name in shop blog; do
    printf 'services:\n  web:\n    image: example/web:2.4\n    deploy: {update_config: {failure_action: rollback}}\n' > $name.yml
done
shop='docker stack deploy -c shop.yml shop' blog='docker stack deploy -c blog.yml blog'
printf '#!/bin/sh\n%s\necho done\n' "$shop" > ship.sh
chmod +x ship.sh

# reports STACKS: the stacks that get the finding, as a Python list.
reports() {
    run check --format json; checked shop.yml
    holds "sorted(it['path'].removesuffix('.yml') for it in findings if it['rule'] == 'rollback-unnoticed') == $1"
}
# steps STACKS STEP…: the same, for a job of GitHub with these steps.
steps() {
    { printf 'on: push\njobs:\n  deploy:\n    runs-on: self-hosted\n    steps:\n'; printf '      - %s\n' "${@:2}"; } | put .github/workflows/deploy.yml
    reports "$1"
}

reports '[]'
steps '["shop"]' "run: $shop --detach=false"
steps '["shop"]' "run: ssh deploy@example.org '$shop'"
steps '["shop"]' "{uses: appleboy/ssh-action@v1, with: {script: $shop}}"
steps '["shop"]' 'run: ./ship.sh'
steps '["shop"]' "run: $shop" 'run: docker logout && echo done' '{if: failure(), run: ./notify.sh}'
steps '["blog", "shop"]' "run: $shop" "run: $blog"
steps '["blog"]' "run: $shop" 'run: curl -f https://example.org/version' "run: $blog"
steps '["blog"]' "run: swarm-plan watch shop -- $shop" "run: $blog"
steps '[]' "run: ssh deploy@example.org swarm-plan watch shop -- $shop"
steps '[]' 'run: swarm-plan watch shop -- ./ship.sh'
steps '[]' "run: $shop" 'uses: example/await-stack@v1'
steps '[]' "run: $shop" 'run: if ! ./healthy.sh; then exit 1; fi'
steps '[]' "run: $shop" 'run: test "$(curl https://example.org/version)" = 2.4'

rm -r .github
printf 'steps:\n  - name: deploy\n    commands:\n      - %s\n' "$shop" > .drone.yml
reports '["shop"]'
rm .drone.yml
printf 'release:\n  script: [%s]\n  after_script: [./notify.sh]\n' "$shop" > .gitlab-ci.yml
reports '["shop"]'
printf 'verify:\n  needs: [release]\n  script: [swarm-plan watch shop]\n' >> .gitlab-ci.yml
reports '[]'

# Without `failure_action: rollback`, Swarm pauses the update instead.
printf 'release:\n  script: [%s]\n' "$shop" > .gitlab-ci.yml
sed -i s/rollback/pause/ shop.yml
reports '[]'
