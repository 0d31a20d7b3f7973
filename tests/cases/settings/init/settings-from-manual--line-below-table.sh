# A top-level setting that was appended below `[rules]` gets the advice to move it up.
. "$LIB/lib.sh"

echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
END
put swarm-plan.toml <<'END'
[rules]
image-latest-tag = "off"
fail-on = "warning"
END
attempt check
exits 2
says 'top|above|before'
