# Members go one by one. Numbered workers and separate caches need no order.
. "$LIB/lib.sh"
plan() { echo "services: {$1}" > stack.yml; run plan -c stack.yml shop; }
plan 'zk-a: &a {image: "zookeeper:3.9"}, zk-b: *a, app: {image: "app:1", depends_on: [zk-a]}'; says 'zk-a 1 any node 1 .*zk-b 1 any node 2 .*app 1 any node 3'
plan 'oak: &a {image: "mongo:7", command: mongod --replSet rs}, elm: *a'; says 'elm 1 any node 1 .*oak 1 any node 2'
plan 'n1: &a {image: "own:1", environment: {PEERS: "n1:7,n2:7"}}, n2: *a'; says 'n1 1 any node 1 .*n2 1 any node 2'
plan 's1: &a {image: "minio/minio:1", command: "server http://s{1...2}/data"}, s2: *a'; says 's1 1 any node 1 .*s2 1 any node 2'
plan 'w1: &a {image: "own:1"}, w2: *a, cache1: &b {image: "redis:7"}, cache2: *b'; says 'NEEDS ROLLING UPDATE'
