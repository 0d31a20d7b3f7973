# Only `restart: "no"` needs a policy.
. "$LIB/convert.sh"
put compose.yml <<'END'
services:
  once: {image: example/app:1.0, restart: "no"}
  tries: {image: example/app:1.0, restart: "on-failure:3"}
  server: {image: example/app:1.0, restart: unless-stopped}
END
converts 0
sends once "task['RestartPolicy']['Condition'] == 'none'"
sends tries "task['RestartPolicy'] == {'Condition': 'on-failure', 'MaxAttempts': 3}"
sends server "task['RestartPolicy']['Condition'] == 'any'"
