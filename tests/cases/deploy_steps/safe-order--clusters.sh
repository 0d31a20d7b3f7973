# Members go one by one. Numbered workers and separate caches need no order.
. "$LIB/lib.sh"
plan() { echo "services: {$1}" > stack.yml; run plan -c stack.yml shop; }
plan 'zk-a: &a {image: "zookeeper:3.9"}, zk-b: *a, app: {image: "app:1", depends_on: [zk-a]}'; says 'zk-a, then zk-b, then app'
plan 'oak: &a {image: "mongo:7", command: mongod --replSet rs}, elm: *a'; says 'Deploy elm before oak'
plan 'n1: &a {image: "own:1", environment: {PEERS: "n1:7,n2:7"}}, n2: *a'; says 'Deploy n1 before n2'
plan 's1: &a {image: "minio/minio:1", command: "server http://s{1...2}/data"}, s2: *a'; says 'Deploy s1 before s2'
plan 'w1: &a {image: "own:1"}, w2: *a, cache1: &b {image: "redis:7"}, cache2: *b'; lacks 'first deploy|if both change'
