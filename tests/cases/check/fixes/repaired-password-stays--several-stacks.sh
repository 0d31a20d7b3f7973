# The repair changes what the password means, so the same run must not move it into a secret. That also holds if
# several stacks of a swarm need a repair.
. "$LIB/lib.sh"
printf 'nodes:\n  alder: {role: manager, memory: 8GiB}\n' > nodes.yml
for name in shop blog; do
    echo "docker stack deploy -c $name.yml $name" >> deploy.sh
    put "$name.yml" <<'END'
services:
  db:
    image: postgres:16
    environment:
      POSTGRES_PASSWORD: Zq8vLx93kdTw$
END
done
commit

run check --fix --unsafe-fixes
says 'shop.yml:5 was not fixed: the password had another finding'
grep -qF 'Zq8vLx93kdTw$$' shop.yml || fail "the password was not escaped in place"
