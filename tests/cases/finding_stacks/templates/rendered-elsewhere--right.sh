# The deployed file is committed and nothing renders it, so an old template beside it is no stack.
. "$LIB/lib.sh"
put stack.yml.in <<'END'
services:
  web:
    image: example/web:${TAG}
    networks: [front, bakc]
networks:
  front:
  back:
END
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
run check --format json
holds '[it["files"] for it in report["stacks"]] == [["stack.yml"]]'
exits 0

# Nor does a template excuse the loss of that file.
cp stack.yml stack.yml.in
commit
git rm -q stack.yml
hook; verdict not ✓; says 'stack\.yml'
