# The image's entrypoint writes the file.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'key /run/secrets/key' > site.conf
printf 'FROM alpine:3.22\nCOPY start.sh /\nENTRYPOINT ["/start.sh"]\n' > Dockerfile
printf '#!/bin/sh\nmkdir -p /run/secrets\necho "$KEY" > /run/secrets/key\nexec proxy\n' > start.sh
put stack.yml <<END
services:
  proxy:
    image: example/proxy:1.0
    configs: [{source: site, target: /etc/site.conf}]
configs:
  site: {file: site.conf}
END
sed -i '/image:/a\    build: .' stack.yml
run check --format json
checked stack.yml
lacks secret-file-path-mismatch
