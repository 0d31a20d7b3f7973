# With this many tasks, only two rollouts are simulated. They still find a success and a failure.
. "$LIB/placement.sh"
nodes a b
{
    echo services:
    service mailer 1G 'node.hostname == b'
    echo "  worker: {image: 'example/worker:2', networks: [host], deploy: {replicas: 1600}}"
} > base.txt
stack_with() { cat base.txt -; echo 'networks: {host: {external: true}}'; }
stack_with < /dev/null > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit

for name in api web; do
    { service $name 4G; search; } | stack_with | sed s/1.4/1.5/ > stack.yml
    run diff HEAD; exits 0; says 'might stay pending'
done
