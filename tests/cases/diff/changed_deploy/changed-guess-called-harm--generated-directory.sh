# A new loop over files that a program generates breaks nothing, and makes no old fault new.
. "$LIB/lib.sh"
put stacks/wiki.yml <<'END'
services:
  wiki:
    image: example/wiki:1.4
    volumes: ["pages:/pages"]
    deploy: {replicas: 1}
END
put deploy.sh <<'END'
python3 render.py
for file in rendered/*.yml; do
  docker stack deploy -c "$file" "$(basename "$file" .yml)"
done
END
commit
put deploy.sh <<'END'
python3 render.py
for file in stacks/*.yml; do
  name=$(basename "$file" .yml)
  docker stack deploy -c "rendered/$name.yml" "$name"
done
END
git add -A
hook; exits 0; verdict ✓; says 'Not checked.*deploy.sh:4'; lacks 'pages'
run check --format json; checked stacks/wiki.yml
