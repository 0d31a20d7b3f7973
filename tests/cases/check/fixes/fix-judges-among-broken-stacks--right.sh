# Several rejected stacks get their repairs and their other fixes in one run, and each fix is counted once. A repair that
# needs --unsafe-fixes waits for it, and --diff writes nothing.
. "$LIB/lib.sh"
printf 'docker stack deploy -c %s.yml %s\n' shop shop blog blog > deploy.sh
echo 'nodes: {m1: {role: manager, cpus: 2, memory: 8GiB}}' > nodes.yml
for name in shop blog; do
    put "$name.yml" <<'END_OF_STACK'
services:
  web:
    image: example/web:1.4
    enviroment: {LEVEL: info}
    deploy:
      resources: {reservations: {memory: 1G}}
      replicas: 2
      update_config: {parallelism: 0}
END_OF_STACK
done
commit

run check --diff --unsafe-fixes
says 'would fix 4 problems in 2 files'
git diff --quiet || fail "--diff has written a file"

run check --fix
exits 1
says 'more with `--fix --unsafe-fixes`'
grep -q enviroment shop.yml || fail "an unsafe repair was applied"

git checkout --quiet .
run check --fix --unsafe-fixes
exits 0
says 'fixed 4 problems in 2 files'
for file in shop.yml blog.yml; do
    grep -q 'environment:' "$file" || fail "$file lacks its repair"
    grep -q 'parallelism: 1' "$file" || fail "$file lacks its other fix"
done
