# Services of one name in two other environments are two services.
. "$LIB/lib.sh"
echo 'export TAG=$(git rev-parse --short HEAD)' > deploy.sh
for name in prod staging test; do
    echo 'services: {web: {image: "example/web:${TAG}"}, proxy: {image: "nginx:1.28"}}' > "$name.yml"
    echo "docker stack deploy -c $name.yml $name" >> deploy.sh
done
commit
sed -i s/1.28/1.29/ test.yml
run diff HEAD; says 'In other stacks, 2 services will restart on every deploy'
