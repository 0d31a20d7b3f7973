# No stack file shows the clients outside the swarm.
. "$LIB/lib.sh"
echo 'services: {cache: {image: "redis:7.4", ports: ["6379:6379"]}}' > stack.yml
run check; says 'remove the port.*clients outside the swarm'
