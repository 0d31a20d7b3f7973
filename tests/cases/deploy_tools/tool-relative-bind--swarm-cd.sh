# swarm-cd deploys from a clone inside its own container, so even the only node lacks a relative path.
. "$LIB/lib.sh"
printf 'shop:\n  url: https://git.example.org/shop.git\n' > repos.yaml
printf 'till:\n  repo: shop\n  branch: main\n  compose_file: till/compose.yaml\n' > stacks.yaml
printf 'nodes:\n  m1: {role: manager}\n' > nodes.yml
echo '<h1>Shop</h1>' | put till/site/index.html
put till/compose.yaml <<'END'
services:
  web:
    image: example/web:1.4
    volumes: ["./site:/srv/site:ro"]
END
commit
run check; verdict not ✓; says 'relative-bind-mount'; says 'swarm-cd'

sed -i 's,\./site,/opt/shop/site,' till/compose.yaml
run check; verdict ✓
