# A file that needs three switches at once is checked, and so is one after a loop that ends with `break`.
. "$LIB/lib.sh"
for name in plain large; do
    echo "services: {app: {image: 'example/app:1.0', build: ., networks: [$name]}}" | put run/$name.yml
done
put start.sh <<'END'
#!/bin/bash
ENGINE=compose STORE=disk SIZE=small
while true; do
    case "$1" in
        --swarm) ENGINE=swarm ;;
        --bucket) STORE=bucket ;;
        --large) SIZE=large ;;
        *) break ;;
    esac
    shift
done
case $ENGINE-$STORE-$SIZE in
    swarm-bucket-large) docker stack deploy -c run/large.yml shop ;;
    compose-disk-small) docker stack deploy -c run/plain.yml shop ;;
    *) docker compose -f run/large.yml up ;;
esac
END
commit
run check --format json
holds 'sorted(it["path"] for it in errors) == ["run/large.yml", "run/plain.yml"]'
