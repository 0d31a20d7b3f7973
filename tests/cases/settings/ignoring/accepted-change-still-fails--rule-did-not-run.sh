# A comment is not unused if its rule needs nodes or a registry, or has a finding in another environment.
. "$LIB/lib.sh"
printf 'CAPABILITY=ALL docker stack deploy -c stack.yml staging\nCAPABILITY=CHOWN docker stack deploy -c stack.yml production\n' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4  # swarm-plan: ignore[image-not-found, unplaceable-task] comes later
    cap_add: ["${CAPABILITY}"]  # swarm-plan: ignore[dangerous-capability] for debugging
END
commit
run check --fix; lacks unused-ignore
git diff --quiet || fail '`--fix` removed a comment that is needed'
