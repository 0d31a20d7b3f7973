# Each replica has its own anonymous volume. The suggested name must not make those on one node share their files.
. "$LIB/lib.sh"
echo 'services: {runner: {image: "example/runner:1.2", volumes: [/data], deploy: {replicas: 3}}}' > stack.yml
run check; says anonymous-volume; says "name: 'runner-data-\{\{.Task.Slot\}\}'"
sed -i 's/replicas: 3/replicas: 1/' stack.yml
run check; says anonymous-volume; lacks Task.Slot
