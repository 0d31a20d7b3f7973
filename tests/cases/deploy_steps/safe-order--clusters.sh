# Members go one by one. Numbered workers and separate caches need no order.
. "$LIB/lib.sh"
plan() { echo "services: {$1}" > stack.yml; run plan -c stack.yml shop; }
plan 'zk-a: &a {image: "zookeeper:3.9"}, zk-b: *a, app: {image: "app:1", depends_on: [zk-a]}'; says '\(1\) zk-a; \(2\) zk-b; \(3\) app'
plan 'oak: &a {image: "mongo:7", command: mongod --replSet rs}, elm: *a'; says 'both elm and oak, deploy elm first'
plan 'n1: &a {image: "own:1", environment: {PEERS: "n1:7,n2:7"}}, n2: *a'; says 'both n1 and n2, deploy n1 first'
plan 's1: &a {image: "minio/minio:1", command: "server http://s{1...2}/data"}, s2: *a'; says 'both s1 and s2, deploy s1 first'
plan 'w1: &a {image: "own:1"}, w2: *a, cache1: &b {image: "redis:7"}, cache2: *b'; lacks 'in parallel'
