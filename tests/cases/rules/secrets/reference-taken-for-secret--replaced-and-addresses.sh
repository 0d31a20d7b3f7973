# A word that the task replaces when it starts, and the address of a service, are no secrets. The literal next to them is one.
. "$LIB/lib.sh"
printf 'secret_key: "standin4711"\nsmtp_password: "Vq7tLm2Xw9RkPz4c"\n' | put settings.yml
put stack.yml <<'END'
services:
  search:
    image: example/search:1.4
    command: [sh, -c, 'sed "s/standin4711/$$(cat /run/secrets/key)/" /settings > /tmp/settings && exec serve']
    environment: {PROXY_PASS: "api:8000"}
    configs: [settings]
  api: {image: example/api:1.4}
configs:
  settings: {file: ./settings.yml}
END
run check --format json
holds '[it["message"].split("`")[1] for it in findings if it["rule"].startswith("secret-in")] == ["smtp_password"]'
exits 1; lacks Vq7tLm2Xw9RkPz4c
