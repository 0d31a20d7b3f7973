# The base has an image, but only the file that extends it declares the network.
. "$LIB/lib.sh"
echo 'services: {web: {image: "nginx:1.27", deploy: {replicas: 2}}}' > stack.yml
put workers/common.yml <<'END'
services:
  worker:
    image: example/worker:1.2
    networks: [jobs]
    deploy: {placement: {constraints: [node.role == worker]}}
END
put workers/compose.yml <<'END'
services:
  mail:
    extends: {file: common.yml, service: worker}
networks: {jobs: {}}
END
commit
run check; exits 0; says 'stack\.yml'; lacks 'will reject'
