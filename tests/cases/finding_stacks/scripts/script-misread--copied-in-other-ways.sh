# However a workflow sends a script and its stack file to the server, the file at the root only has the same name.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n    deploy: {replicas: 2}\n' | put server/stack.yml
sed s/1.4/0.9/ server/stack.yml | put stack.yml
printf '#!/bin/bash\ncd /shop\ndocker stack deploy -c stack.yml shop\n' | put server/up.sh
commit

# deploys FILE STEP: FILE is deployed if the workflow copies with STEP.
deploys() {
    put .github/workflows/release.yml <<END
on: push
jobs:
  release:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - $2
      - run: ssh ops@swarm.example.org 'cd /shop && ./up.sh'
END
    run check --format json
    holds "[it['files'] for it in report['stacks'] if it['evidence'] == 'deployed'] == [['$1']]"
}
deploys server/stack.yml 'run: rsync -a server/ ops@swarm.example.org:/shop/'
deploys server/stack.yml 'run: scp server/{stack.yml,up.sh} ops@swarm.example.org:/shop/'
deploys server/stack.yml 'run: cd server && scp stack.yml up.sh ops@swarm.example.org:/shop/'
deploys server/stack.yml 'uses: appleboy/scp-action@v1
        with:
          source: server/stack.yml,server/up.sh
          target: /shop
          strip_components: 1'
deploys stack.yml 'run: scp stack.yml server/up.sh ops@swarm.example.org:/shop/'
