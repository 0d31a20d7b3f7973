# A program writes a processed copy of each stack file to another directory, and Docker only gets that copy.
. "$LIB/lib.sh"
put stacks/wiki.yml <<'END'
services:
  wiki:
    image: example/wiki:3.1
    volumes: ["pages:/srv/pages"]
    deploy: {mode: global}
END
put deploy.sh <<'END'
python3 prepare.py
for source in stacks/*.yml; do
    docker stack deploy -c "ready/$(basename "$source")" wiki
done
END
commit
run check
exits 0; says 'warning: volume .pages.'; says 'cannot follow the deploy in .deploy.sh.'
