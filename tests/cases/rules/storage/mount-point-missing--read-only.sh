# Docker cannot create `assets` in the read-only directory.
. "$LIB/lib.sh"
echo a | put site/index.html
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    volumes: ["./site:/site:ro", "/srv/assets:/site/assets"]
END
run check --format json stack.yml
holds 'sum(it["rule"] == "file-on-mount-target" for it in warnings) == 1'
echo | put site/assets/.keep
run check --format json stack.yml
holds 'sum(it["rule"] == "file-on-mount-target" for it in warnings) == 0'
