# An override replaces the subnets of a network, and a path in an extended file starts at that file.
. "$LIB/convert.sh"
put compose.yaml <<'END'
services:
  web:
    extends: {file: parts/base.yml, service: base}
    networks: [back]
networks:
  back: {ipam: {config: [{subnet: 10.1.0.0/24}, {subnet: 10.2.0.0/24}]}}
END
echo 'networks: {back: {ipam: {config: [{subnet: 10.3.0.0/24}]}}}' > compose.override.yaml
echo 'services: {base: {image: "example/web:1.0", volumes: [{type: bind, source: data, target: /data}]}}' | put parts/base.yml
merged() {
    exits 0
    holds "[it['Subnet'] for it in report['networks']['shop_back']['IPAM']['Config']] == ['10.3.0.0/24']"
    holds "report['services']['web']['TaskTemplate']['ContainerSpec']['Mounts'][0]['Source'].endswith('/shop/parts/data')"
}
converts 0; run specs -c stack.yml shop; merged
rm stack.yml
echo "docker compose config | sed '/^name:/d' | docker stack deploy -c - shop" > deploy.sh
commit
run specs; merged
