# One of the two deployed stacks was not checked at all. That fails nothing, but earns no tick.
. "$LIB/lib.sh"
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
docker stack deploy -c "$(find-stack billing)" billing
END
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
END
commit
run check
exits 0
says 'deploy.sh:2'
verdict '?'
says 'swarm-plan add -c FILE NAME'
printf 'discover = false\n[[stacks]]\nname = "shop"\nfiles = ["stack.yml"]\n' | put swarm-plan.toml
run check
verdict ✓
