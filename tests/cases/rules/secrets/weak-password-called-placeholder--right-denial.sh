# These words do say that the value is no credential, so they are no error.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
for value in notarealgithubtoken not-really-a-password not-really-needed not-really-used; do
    echo "services: {app: {image: 'example/app:1.4', environment: {API_TOKEN: $value}}}" > stack.yml
    run check; exits 0
done
echo "services: {app: {image: 'example/app:1.4', environment: {API_TOKEN: not-really-secure}}}" > stack.yml
run check; exits 1; says API_TOKEN
