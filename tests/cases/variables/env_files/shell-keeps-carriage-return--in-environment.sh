# Docker accepts the value, and the program gets it with the CR.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0", environment: {LEVEL: "${LEVEL}"}}}' > stack.yml
printf 'LEVEL=debug\r\n' > live.env
printf '#!/bin/sh\nset -a\n. ./live.env\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
commit
run check --format json
holds '[it["rule"] for it in warnings] == ["env-file-literal"]'
