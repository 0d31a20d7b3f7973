# A help has the paths, sizes, networks and ports that the stack already states.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment: {CACHE_URL: "redis://cache:6379", NODE_OPTIONS: --max-old-space-size=1024}
    networks: [front]
    shm_size: 1m
    tmpfs: ["/scratch:size=2m"]
    devices: ["/dev/dri:/dev/dri"]
    deploy: {resources: {limits: {memory: 1G}}}
  cache:
    image: redis:7.4
    networks: [back]
networks: {front: {}, back: {}}
END
run check stack.yml --format json
says 'add .back. to the .networks. of .web'
says 'target: /dev/shm, tmpfs: \{size: 1048576\}'
says 'target: /scratch, tmpfs: \{size: 2097152\}'
says 'docker run --device. for ./dev/dri'; lacks 'NVIDIA|ser2net'
says 'reduce .--max-old-space-size. to about 768'
