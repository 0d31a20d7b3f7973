# Only an edit of the script reaches its second deploy, so that file is named as not checked. The usage text deploys nothing.
. "$LIB/lib.sh"
echo "services: {app: {image: 'example/app:1.0'}}" | put stack.yml
for name in bucket sample; do echo "services: {app: {image: 'example/app:1.0', build: .}}" | put run/$name.yml; done
put start.sh <<'END'
#!/bin/bash
ENGINE=compose
cat <<USAGE
docker stack deploy -c run/sample.yml shop
USAGE
docker stack deploy -c stack.yml shop
if [ $ENGINE = compose ]; then
    docker compose -f run/bucket.yml up -d
else
    sudo docker stack deploy -c run/bucket.yml store
fi
END
commit
run check; verdict '?'; says 'run/bucket\.yml'; lacks 'sample\.yml'
