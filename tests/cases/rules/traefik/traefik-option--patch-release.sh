# `encodedCharacters` came in 3.6.3, and 2.4 has `devPlugin`.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  proxy:
    image: traefik:v3.6.2
    command: [--entrypoints.web.http.encodedCharacters.allowEncodedSlash=true]
  older:
    image: traefik:v2.4
    command: [--experimental.devPlugin.goPath=/plugins]
END
run check --format json stack.yml
holds 'sum(it["rule"] == "traefik-provider-mismatch" for it in errors) == 1'
says '3.6.3 or newer'
sed -i 's/v3.6.2/v3.6/' stack.yml
run check --format json stack.yml
holds 'sum(it["rule"] == "traefik-provider-mismatch" for it in errors) == 0'
