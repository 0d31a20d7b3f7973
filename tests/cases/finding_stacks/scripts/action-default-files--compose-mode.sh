# This action deploys docker-compose.yaml by default, and runs Compose in place of Swarm with `mode: compose`.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4", mem_limit: 1g}}' > docker-compose.yaml
echo 'services: {web: {image: "example/blog:1.0"}}' > stack.yml
put .github/workflows/deploy.yml <<'END'
on: push
jobs:
  deploy:
    runs-on: ubuntu-latest
    steps:
      - uses: cssnr/stack-deploy-action@v1
        with:
          name: shop
END
commit
run check; exits 1; says 'mem_limit'
echo '          mode: compose' >> .github/workflows/deploy.yml
commit
run check; exits 0; says 'stack.yml'; lacks 'mem_limit'
