# The path is on a hosted runner, and the swarm is elsewhere. Even a single node lacks it, so this is at least a warning.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: nginx:1.27
    volumes: ["./site:/usr/share/nginx/html:ro"]
END
put site/index.html <<'END'
<p>Shop</p>
END
put .github/workflows/deploy.yml <<'END'
on: push
jobs:
  deploy:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - run: docker stack deploy -c stack.yml shop
        env:
          DOCKER_HOST: ssh://deploy@swarm.example.org
END
commit
run check --format json
holds 'any(it["rule"] == "relative-bind-mount" for it in errors + warnings)'

# A runner of one's own can be the manager.
sed -i 's/ubuntu-latest/self-hosted/' .github/workflows/deploy.yml
run check --format json
holds 'not errors and not warnings'
