# `sudo` drops the variables however it is called, and `timeout` keeps them.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:${TAG}"}}' > stack.yml
deploy_with() { printf 'export TAG=1.4\n%s docker stack deploy -c stack.yml shop\n' "$1" > deploy.sh; }
for wrapper in /usr/bin/sudo 'exec sudo' 'timeout 60 sudo -u ops'; do
    deploy_with "$wrapper"
    run check; says variable-not-passed
done
for wrapper in 'timeout 60' 'sudo -E'; do
    deploy_with "$wrapper"
    run config; says example/web:1.4
done
