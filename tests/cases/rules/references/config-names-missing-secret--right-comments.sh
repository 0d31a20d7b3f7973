# Comments, and a script without `#!` that tests for the file, need no secret.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<END
services:
  proxy:
    image: example/proxy:1.0
    configs: [{source: site, target: /etc/site.conf}]
configs:
  site: {file: site.conf}
END
for text in '{{/* was /run/secrets/key */}}' '--was /run/secrets/key' 'if [ -f /run/secrets/key ]; then . /run/secrets/key; fi'; do
    echo "$text" > site.conf
    run check --format json
    checked stack.yml
    lacks secret-file-path-mismatch
done
