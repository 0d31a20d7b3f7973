# The client and the copies on Quay are gone too, in every version, and no login brings them back.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
for image in minio/mc 'docker.io/minio/minio:${TAG}' quay.io/minio/minio:latest; do
    printf 'services:\n  files:\n    image: %s\n' "$image" > stack.yml
    run check --format json; holds 'any(it["rule"] == "image-moved" for it in warnings)'
done

for message in "pull access denied for minio/minio, repository does not exist or may require 'docker login': denied: requested access to the resource is denied" \
    'failed to resolve reference "docker.io/minio/mc:latest": pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed' \
    'No such image: minio/minio:latest'; do
    run explain "$message"; says pgsty/silo; lacks 'run .docker login|with-registry-auth'
done
run explain 'pull access denied for registry.example.org/minio/minio'; says 'run .docker login'
