# `basename -s` takes the suffix first. Its option is not the name of the stack.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n' | put stacks/till.yml
put deploy.sh <<'END'
#!/bin/sh
file=stacks/till.yml
docker stack deploy -c "$file" "$(basename -s .yml -- "$file")"
END
commit
run check --format json
holds '[it["name"] for it in report["stacks"]] == ["till"] and not errors'
