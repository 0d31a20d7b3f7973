# Traefik reads one source of options, so advice in another form would have no effect.
. "$LIB/proxy_site.sh"
site
sed -i '/middlewares/d' shop.yml
echo '    healthcheck: {test: [CMD, traefik, healthcheck]}' >> edge.yml
only_error traefik-without-ping; says 'the key `ping: \{\}`'
printf '[entryPoints.outer]\naddress = ":80"\n[providers.swarm]\n' > traefik.toml
sed -i 's/traefik.yml/traefik.toml/g' edge.yml
only_error traefik-without-ping; says 'the table `\[ping\]`'
sed -i '/traefik.toml/d' edge.yml
echo '    environment: [TRAEFIK_PROVIDERS_SWARM=true, "TRAEFIK_ENTRYPOINTS_OUTER_ADDRESS=:80"]' >> edge.yml
only_error traefik-without-ping; says 'the variable `TRAEFIK_PING=true`'
sed -i 's/environment: .*/command: --providers.swarm --entrypoints.outer.address=:80/' edge.yml
only_error traefik-without-ping; says 'the flag `--ping=true`'
