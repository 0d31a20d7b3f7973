# A pipeline can name a component or a workflow of its own repository without `local` or `./`.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1"}}' | tee one.yml > two.yml
put .gitlab-ci.yml <<'END'
include:
  - component: $CI_SERVER_FQDN/$CI_PROJECT_PATH/release@$CI_COMMIT_SHA
    inputs: {name: till}
END
put templates/release.yml <<'END'
spec:
  inputs:
    name: {}
---
release:
  script:
    - docker stack deploy -c one.yml $[[ inputs.name ]]
END
put .github/workflows/main.yml <<'END'
on: push
jobs:
  release:
    uses: $/.github/workflows/release.yml
    with: {name: blog}
END
put .github/workflows/release.yml <<'END'
on:
  workflow_call:
    inputs:
      name: {type: string}
jobs:
  release:
    runs-on: self-hosted
    steps:
      - run: docker stack deploy -c two.yml ${{ inputs.name }}
END
commit
sed -i s/web:1/web:2/ one.yml two.yml
run diff HEAD --format json; holds 'outcomes == {"till_web": "restart", "blog_web": "restart"}'
