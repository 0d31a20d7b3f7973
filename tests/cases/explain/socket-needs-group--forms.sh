# A container that may not open the Docker socket needs that socket's group. `usermod` on the node cannot help it.
. "$LIB/lib.sh"
denied='permission denied while trying to connect to the Docker daemon socket at unix:///var/run/docker.sock'
run explain "shop_metrics.1.k2j4h5g6f7d8@m1    | level=ERROR err=\"$denied\""; says 'user: "UID:GID"'; lacks usermod
run explain "ERR Failed to retrieve information of the docker client and server host error=\"$denied\" providerName=swarm"
says 'group of the socket'; lacks usermod
run explain "$denied"; says usermod; says 'For a service'
run explain 'dial unix /var/run/docker.sock: connect: permission denied'; says 'For a service'

put stack.yml <<'END'
services:
  agent:
    image: example/agent:1.0
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
END
run check stack.yml --select user-not-set --show info; says 'user: "1000:GID"'
echo '    user: root' >> stack.yml
run check stack.yml --select runs-as-root --show info; says 'user: "1000:GID"'
sed -i /volumes/d stack.yml
run check stack.yml --select runs-as-root --show info; says 'user: "1000"'; lacks GID
