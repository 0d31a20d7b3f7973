# Each release tags its images with the commit, so they restart along with the edited service.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  api: {image: "example/api:${TAG}"}
  worker: {image: "example/worker:${TAG}"}
  cache: {image: "memcached:1.6.32", deploy: {replicas: 8}}
END
expect_restarts() {
    commit
    run diff HEAD --exit-code; exits 0; says 'no changes, unless TAG'
    sed -i 's/replicas: 8/replicas: 1/' stack.yml
    run diff HEAD; says '2 other services will restart on every deploy, because TAG is the commit'; says 'cache will scale from 8 to 1'
    run diff HEAD -v; says 'api and worker will restart, because TAG is the commit'
    git checkout -q stack.yml
}
put deploy.sh <<'END'
commit=$(git rev-parse --short HEAD)
TAG=v1-$commit docker stack deploy -c stack.yml shop
END
expect_restarts

rm deploy.sh
put .github/workflows/deploy.yml <<'END'
on: push
jobs:
  deploy:
    runs-on: self-hosted
    env:
      TAG: ${{ github.sha }}
    steps:
      - run: docker stack deploy -c stack.yml shop
END
expect_restarts
