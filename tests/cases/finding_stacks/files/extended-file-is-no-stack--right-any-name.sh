# A complete stack stays one if a file for development extends it, even if its name sounds like a base.
. "$LIB/lib.sh"
put stacks/shared.yml <<'END'
services:
  cache:
    image: memcached:1.6
    networks: [bakend]
    deploy: {placement: {constraints: [node.role == worker]}}
END
echo 'services: {cache: {extends: {file: stacks/shared.yml, service: cache}}}' > compose.dev.yml
commit
run check; exits 1; says bakend
