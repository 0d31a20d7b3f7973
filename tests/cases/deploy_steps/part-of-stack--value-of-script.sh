# The default is not what the script deploys.
. "$LIB/lib.sh"
echo 'services: {api: {image: "example/api:${TAG:-latest}"}}' > stack.yml
printf 'export TAG=$(git describe)\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
run config --only api; exits 1; says 'no value is known for TAG'
TAG=7 run config --only api; exits 0; says 'api:7'
