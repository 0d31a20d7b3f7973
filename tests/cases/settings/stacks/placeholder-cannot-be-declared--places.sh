# A placeholder is unknown in values, keys and aliases, also with discovery and with `--strict`.
. "$LIB/lib.sh"
put stack.yml <<'END'
x-small: &small {limits: {memory: 64M}}
services:
  web:
    image: #{image}#
    hostname: <%= host for: "web" %>
    logging: *log_SIZE
    networks: [net_STAGE]
    configs: [{source: "menu_${EDITION:-1}", target: /menu}]
    deploy:
      replicas: COPIES
      resources: *SIZE
networks:
  net_STAGE:
configs:
  menu_${EDITION:-1}: {external: true}
END
commit
attempt check; exits 2; says "swarm-plan init"
echo 'placeholders = ["#{...}#", "<%=...%>", "SIZE", "STAGE", "COPIES", "${EDITION:-1}"]' > swarm-plan.toml
echo 'stacks = [{ name = "shop", files = ["stack.yml"] }]' >> swarm-plan.toml
run check; exits 0; lacks warning
run check --strict; exits 0
run plan; exits 0
run diff HEAD --exit-code; exits 0
sed -i 's/^    deploy:/    <<: *SIZE\n&/' stack.yml
run check; exits 0
sed -i s/hostname/hostnmae/ stack.yml
run check; exits 1; says hostnmae
