#!/usr/bin/env bash
# A real swarm of five nodes and two registries on this machine, for the tests that ask Docker itself.
#
#   lab.sh test [FILTER]   run the tests that need a swarm, spread over several labs
#   lab.sh run COMMAND…    start a lab, run the command, and remove the lab
#   lab.sh up              start a lab and leave it running
#   lab.sh down            remove the lab, also what an aborted run left
#   lab.sh kill N          kill the daemon of node N without notifying the other nodes
#   lab.sh stop N          stop it as systemd does
#   lab.sh start N         start it again
#   lab.sh cut N           disconnect node N from the other nodes
#   lab.sh join N          connect it again
#   lab.sh rejoin N        make worker N a new member of the swarm, whatever it has joined since
#
#   SWARM_LAB         the number of the lab, 0 to 99; it selects the directory, bridge and subnet
#   SWARM_LABS        how many labs `test` uses, numbered from SWARM_LAB; 3 by default
#   SWARM_LAB_TESTS   a test binary that is already built; by default cargo builds it
#   SWARM_LAB_SUITES  the Debian suites whose Engines are tried, newest first
#   TRAEFIK           the path of a Traefik 3, for the test that sends requests
#
# Each node is a dockerd in its own network, host name and mount namespaces. The nodes differ in
# memory, CPUs, labels and generic resources. Needs root, Debian and the Docker client.
set -euo pipefail

here=$(cd "$(dirname "$0")" && pwd)
export SWARM_LAB="${SWARM_LAB:-0}"
lab="/tmp/swarm-plan-lab-$SWARM_LAB"
bridge="swarmlab$SWARM_LAB"
net="10.213.$((77 + SWARM_LAB))"
nodes="1 2 3 4 5"

# The differences between the nodes: Engine flags, memory in kB, CPUs, and node labels.
flags() {
    case "$1" in
    1) echo "--label rack=r1 --label storage=ssd" ;;
    2) echo "--label rack=r1 --label storage=hdd" ;;
    3) echo "--label rack=r2 --label storage=ssd --node-generic-resource gpu=3" ;;
    4) echo "--label rack=r2 --node-generic-resource gpu=red --node-generic-resource gpu=blue" ;;
    5) echo "--label rack=r3" ;;
    esac
}
memory() { case "$1" in 1) echo 4194304 ;; 2) echo 2097152 ;; 3 | 4) echo 8388608 ;; 5) echo 1048576 ;; esac }
processors() { if [ "$1" = 5 ] || [ "$(nproc --all)" = 1 ]; then echo 0; else echo 0,1; fi; }
labels() {
    case "$1" in
    1) echo "--label-add zone=a --label-add disk=ssd" ;;
    2) echo "--label-add zone=a --label-add disk=hdd" ;;
    3) echo "--label-add zone=b --label-add disk=ssd" ;;
    4) echo "--label-add zone=b" ;;
    5) echo "--label-add zone=c --label-add edge" ;;
    esac
}

on() { local node=$1; shift; docker -H "unix://$lab/n$node/docker.sock" "$@"; }

install_missing() {
    local missing=""
    command -v ip >/dev/null || missing="$missing iproute2"
    command -v iptables >/dev/null || missing="$missing iptables"
    [ -x /bin/busybox ] || missing="$missing busybox-static"
    [ -z "$missing" ] && return
    echo "installing$missing"
    apt-get update -qq
    # shellcheck disable=SC2086
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends $missing >/dev/null
}

network() {
    ip link add "$bridge" type bridge
    ip addr add "$net.254/24" dev "$bridge"
    ip link set "$bridge" up
    # A Docker daemon on the host makes the firewall drop forwarded packets.
    sysctl -qw net.bridge.bridge-nf-call-iptables=0 2>/dev/null || true
    iptables -I FORWARD -i "$bridge" -o "$bridge" -j ACCEPT 2>/dev/null || true
    for node in $nodes; do
        ip netns add "$bridge-n$node"
        ip link add "${bridge}v$node" type veth peer name eth0 netns "$bridge-n$node"
        ip link set "${bridge}v$node" master "$bridge" up
        ip -n "$bridge-n$node" link set lo up
        ip -n "$bridge-n$node" addr add "$net.$node/24" dev eth0
        ip -n "$bridge-n$node" link set eth0 up
        ip -n "$bridge-n$node" route add default via "$net.254"
    done
}

start() {
    local node=$1 at="$lab/n$1"
    mkdir -p "$at"
    sed "s/^MemTotal:.*/MemTotal: $(memory "$node") kB/" /proc/meminfo >"$at/meminfo"
    # The nodes already have the images, so requests to public registries should fail immediately.
    echo "nameserver 127.0.0.1" >"$at/resolv.conf"
    rm -f "$at/pid"
    # shellcheck disable=SC2016,SC2046
    PATH="$lab/engine:$PATH" nohup setsid taskset -c "$(processors "$node")" \
        nsenter --net="/run/netns/$bridge-n$node" unshare --uts --mount sh -c '
            at=$1 name=$2; shift 2
            hostname "$name"
            mkdir -p /run/docker /run/containerd
            mount -t tmpfs tmpfs /run/docker
            mount -t tmpfs tmpfs /run/containerd
            mount --bind "$at/meminfo" /proc/meminfo
            mount --bind "$at/resolv.conf" /etc/resolv.conf
            unset http_proxy https_proxy HTTP_PROXY HTTPS_PROXY
            exec dockerd --data-root "$at/data" --exec-root "$at/exec" --pidfile "$at/pid" \
                -H "unix://$at/docker.sock" --log-level warn "$@"
        ' sh "$at" "n$node" --insecure-registry "$net.0/24" $(flags "$node") \
        >>"$at/log" 2>&1 </dev/null 9>&- &
    disown
}

wait_for() {
    local deadline=$((SECONDS + 90))
    while [ "$SECONDS" -lt "$deadline" ]; do
        on "$1" version >/dev/null 2>&1 && return
        sleep 0.2
    done
    echo "node $1 does not come up:" >&2
    tail -20 "$lab/n$1/log" >&2
    return 1
}

# Starts node 1 with the newest Engine that runs on this machine, and links it as `$lab/engine`.
choose_engine() {
    local suite programs
    for suite in ${SWARM_LAB_SUITES:-forky trixie bookworm}; do
        if programs=$(bash "$here/engine.sh" "$suite" 9>&-) && "$programs/dockerd" --version >/dev/null; then
            ln -sfn "$programs" "$lab/engine"
            start 1
            if wait_for 1; then
                echo "lab $SWARM_LAB: Engine $(on 1 version --format '{{.Server.Version}}') from Debian $suite"
                return
            fi
            end 1 KILL
            end_all 1
            rm -rf "$lab/n1"
        fi
        echo "the Engine of Debian $suite does not start on this machine" >&2
    done
    return 1
}

# Starts a registry on the bridge, and writes its address to `$lab/NAME/address`: NAME PORT [AUTH]
start_registry() {
    local at="$lab/$1" address="$net.254:$2"
    mkdir -p "$at"
    echo "$address" >"$at/address"
    cat >"$at/config.yml" <<YAML
version: 0.1
log: {level: warn}
storage: {filesystem: {rootdirectory: "$at/data"}, delete: {enabled: true}}
http: {addr: "$address", secret: lab}
${3:-}
YAML
    nohup "$lab/engine/docker-registry" serve "$at/config.yml" >>"$at/log" 2>&1 </dev/null 9>&- &
    echo $! >"$at/pid"
    disown
    for _ in $(seq 300); do
        (: <"/dev/tcp/$net.254/$2") 2>/dev/null && return
        sleep 0.1
    done
    cat "$at/log" >&2
    return 1
}

start_registries() {
    # The user is `lab`, and the password is `lab-password`.
    # shellcheck disable=SC2016
    echo 'lab:$2b$04$M6jpDFROHtje9xTyR8zJhOsPphdabhc56csmfzD7jkiB7bcB5aoBO' >"$lab/htpasswd"
    start_registry registry 5000
    start_registry private-registry 5001 "auth: {htpasswd: {realm: lab, path: $lab/htpasswd}}"
}

# Creates an image that keeps running, with three tags, and one that fails after a second.
make_images() {
    local root="$lab/root" runs='["/bin/sh","-c","trap exit TERM; sleep 2147483647 & wait"]'
    mkdir -p "$root/bin" "$root/tmp" "$root/etc"
    cp /bin/busybox "$root/bin/busybox"
    for tool in sh sleep true false cat httpd wget nc echo; do ln -sf busybox "$root/bin/$tool"; done
    tar -C "$root" -c . >"$lab/image.tar"
    local jobs=""
    for node in $nodes; do
        {
            on "$node" import -c "CMD $runs" "$lab/image.tar" lab/busybox:1
            on "$node" tag lab/busybox:1 lab/busybox:2
            on "$node" tag lab/busybox:1 lab/busybox:3
            on "$node" import -c 'CMD ["/bin/sh","-c","sleep 1; exit 1"]' \
                "$lab/image.tar" lab/crash:1
        } >/dev/null &
        jobs="$jobs $!"
    done
    for node in $jobs; do wait "$node"; done
}

up() {
    install_missing
    mkdir -p "$lab"
    network
    choose_engine
    for node in $nodes; do [ "$node" = 1 ] || start "$node"; done
    start_registries
    for node in $nodes; do wait_for "$node"; done
    make_images
    on 1 swarm init --advertise-addr "$net.1" >/dev/null
    for node in $nodes; do [ "$node" = 1 ] || add_worker "$node"; done
    for node in $nodes; do add_labels "$node"; done
}

add_worker() { on "$1" swarm join --token "$(on 1 swarm join-token -q worker)" "$net.1:2377" >/dev/null; }

# shellcheck disable=SC2046
add_labels() { on 1 node update $(labels "$1") "n$1" >/dev/null; }

rejoin() {
    on "$1" swarm leave --force >/dev/null 2>&1 || true
    on 1 node rm --force "n$1" >/dev/null
    add_worker "$1"
    # The manager knows the host name only after the node's first report.
    for _ in $(seq 100); do
        if on 1 node inspect "n$1" >/dev/null 2>&1; then break; fi
        sleep 0.2
    done
    add_labels "$1"
}

# Sends a signal to a node's daemon and waits until it has exited: NODE SIGNAL
end() {
    local pid
    pid=$(cat "$lab/n$1/pid" 2>/dev/null) || return 0
    # After an aborted run, the id can belong to another process.
    [ "$(cat "/proc/$pid/comm" 2>/dev/null)" = dockerd ] || return 0
    kill "-$2" "$pid" 2>/dev/null || return 0
    for _ in $(seq 100); do
        kill -0 "$pid" 2>/dev/null || return 0
        sleep 0.1
    done
    kill -KILL "$pid" 2>/dev/null || true
}

# Kills the processes in a node's network namespace, and its containers.
end_all() {
    local id pid
    for pid in $(ip netns pids "$bridge-n$1" 2>/dev/null); do kill -KILL "$pid" 2>/dev/null || true; done
    for id in "$lab/n$1/data/containers"/*; do
        [ -d "$id" ] || continue
        # shellcheck disable=SC2013
        for pid in $(grep -l "${id##*/}" /proc/[0-9]*/cgroup 2>/dev/null | cut -d/ -f3); do
            kill -KILL "$pid" 2>/dev/null || true
        done
    done
}

down() {
    local node pid registry jobs=""
    for registry in registry private-registry; do
        pid=$(cat "$lab/$registry/pid" 2>/dev/null) || continue
        if grep -qs "$lab/$registry/" "/proc/$pid/cmdline"; then kill "$pid" || true; fi
    done
    for node in $nodes; do
        [ -S "$lab/n$node/docker.sock" ] || continue
        timeout 20 docker -H "unix://$lab/n$node/docker.sock" swarm leave -f >/dev/null 2>&1 &
        jobs="$jobs $!"
    done
    for node in $jobs; do wait "$node" || true; done
    for node in $nodes; do end "$node" TERM & done
    wait
    for node in $nodes; do
        end_all "$node"
        ip netns delete "$bridge-n$node" 2>/dev/null || true
        ip link delete "${bridge}v$node" 2>/dev/null || true
    done
    ip link delete "$bridge" 2>/dev/null || true
    iptables -D FORWARD -i "$bridge" -o "$bridge" -j ACCEPT 2>/dev/null || true
    rm -rf "$lab"
}

# Removes the lab however this script ends.
finish() {
    local code=$?
    trap - EXIT
    if [ "$code" != 0 ] && [ -z "${is_up:-}" ]; then
        echo "the lab does not start; the logs of its nodes end with:" >&2
        tail -n 20 "$lab"/n*/log >&2 || true
    fi
    down
    exit "$code"
}

run() {
    exec 9>"$lab.lock"
    flock -w 900 9 || { echo "lab $SWARM_LAB is in use; set SWARM_LAB to another number" >&2; exit 1; }
    trap finish EXIT
    trap 'exit 1' INT TERM HUP
    down
    up
    is_up=1
    "$@" 9>&-
}

# Runs each test of the directory QUEUE that no other lab has claimed. Stops at the first failure,
# because a failed test can leave a node down.
work() {
    local queue=$1 name start
    while read -r name; do
        mkdir "$queue/$name" 2>/dev/null || continue
        start=$SECONDS
        if "$SWARM_LAB_TESTS" --exact "$name" --ignored --nocapture >"$queue/$name/log" 2>&1 </dev/null; then
            touch "$queue/$name/passed"
            printf '%4d s  ok      %s\n' $((SECONDS - start)) "$name"
        else
            printf '%4d s  FAILED  %s\n' $((SECONDS - start)) "$name"
            return 1
        fi
    done <"$queue/names"
}

# Runs the tests in `$queue/names`, and starts a new lab after each failure: QUEUE LABS
spread() {
    local queue=$1 index
    for index in $(seq 0 $(($2 - 1))); do
        for _ in 1 2 3 4 5; do
            if SWARM_LAB=$((SWARM_LAB + index)) bash "$here/lab.sh" run bash "$here/lab.sh" work "$queue"; then break; fi
        done &
    done
    wait
}

# Prints the names of the tests in QUEUE that did not pass, and their logs to standard error.
failures() {
    local name
    while read -r name; do
        [ ! -e "$1/$name/passed" ] || continue
        echo "$name"
        { echo "--- $name" && cat "$1/$name/log"; } >&2 || true
    done <"$1/names"
}

run_tests() {
    local labs=${SWARM_LABS:-3} count
    # The longest tests start first, so that the labs finish at about the same time.
    local longest='::(outages|random|sequences|update|placement|edits|loss|membership|watched|unsettled)::'
    cd "$here/../.."
    if [ -z "${SWARM_LAB_TESTS:-}" ]; then
        SWARM_LAB_TESTS=$(cargo test --no-run --test tests --message-format json-render-diagnostics |
            sed -n 's|.*"executable":"\([^"]*/tests-[^"]*\)".*|\1|p')
        export SWARM_LAB_TESTS
    fi
    install_missing
    queues=$(mktemp -d)
    trap 'rm -rf "$queues"' EXIT
    mkdir "$queues/first" "$queues/second"
    "$SWARM_LAB_TESTS" "swarm::$1" --ignored --list | sed -n 's/^\(swarm::.*\): test$/\1/p' >"$queues/all"
    { grep -E "$longest" "$queues/all" || true; grep -vE "$longest" "$queues/all" || true; } >"$queues/first/names"
    count=$(wc -l <"$queues/all")
    [ "$count" -gt 0 ] || { echo "no test matches swarm::$1" >&2; exit 1; }
    spread "$queues/first" $((count < labs ? count : labs))
    failures "$queues/first" >"$queues/second/names"
    if [ -s "$queues/second/names" ]; then
        # The tests watch real timing, which other labs can disturb. A real difference fails again.
        echo "running the failed tests once more, with one lab"
        spread "$queues/second" 1
        [ -z "$(failures "$queues/second")" ] || exit 1
    fi
    cat "$queues"/first/*/log | grep ' agreed, ' | sort || true
    echo "$count tests passed, $(wc -l <"$queues/second/names") of them on the second try"
}

case "${1:-}" in
test) run_tests "${2:-}" ;;
run) run "${@:2}" ;;
work) work "$2" ;;
up)
    up
    on 1 node ls
    echo "DOCKER_HOST=unix://$lab/n1/docker.sock"
    ;;
down) down ;;
kill)
    end "$2" KILL
    end_all "$2"
    ;;
stop)
    end "$2" TERM
    end_all "$2"
    ;;
rejoin) rejoin "$2" ;;
start)
    start "$2"
    wait_for "$2"
    ;;
cut) ip link set "${bridge}v$2" down ;;
join) ip link set "${bridge}v$2" up ;;
*)
    echo "usage: lab.sh test [FILTER] | run COMMAND… | up | down | kill N | stop N | start N | cut N | join N | rejoin N" >&2
    exit 2
    ;;
esac
