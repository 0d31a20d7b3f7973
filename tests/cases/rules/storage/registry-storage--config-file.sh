# The config file of the registry can select a bucket, so the missing volume is only a suggestion.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  images:
    image: registry:3.0
    configs: [{source: settings, target: /etc/distribution/config.yml}]
configs:
  settings: {file: ./settings.yml}
END
echo 'storage: {s3: {bucket: layers}}' > settings.yml
run check; lacks data-outside-volume
run check --show info; says data-outside-volume
