# Nothing moves the data of the registry onto the volume, so a restart loses it.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  images:
    image: registry:2.8
    volumes: ["layers:/layers"]
volumes:
  layers:
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
run check --format json
holds 'any(it["rule"] == "data-outside-volume" for it in errors + warnings)'

# Another directory keeps the data only if it is on the volume.
sed -i '/image:/a\    environment: {REGISTRY_STORAGE_FILESYSTEM_ROOTDIRECTORY: /other}' stack.yml
run check; says '`/other` is not on a volume'
sed -i 's|/other|/layers/all|' stack.yml
run check; lacks data-outside-volume
