# The warning points at the key, and not at a comment that mentions it.
. "$LIB/lib.sh"
put nodes.yml <<'END'
nodes:
  boss: {role: manager}
END
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
END
put swarm-plan.toml <<'END'
# min-available: it used to have wbe = 2
[plan]
min-available = { wbe = 1 }
END
run check
says 'swarm-plan.toml:3:19'
