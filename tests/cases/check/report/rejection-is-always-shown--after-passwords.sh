# Rejections of one rule come before any number of passwords, and none is only counted, also with `--show info`.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  api:
    image: example/api:1.4
    command: [serve, --password, Jp6-sfA27wMq]
    healthcheck: {test: "redis-cli -a Kx9-vTq27LmW ping"}
    labels: {backup.password: Hn3-xcB82pLd}
    environment:
      SMTP_PASSWORD: Zt5-wqK69fNs
      DB_URL: postgres://shop:Vq7-mzT41kRw@db.example.org/shop
      API_TOKEN: ${API_TOKEN:-Zk4pW9sQ2mXv7LcT3b}
END
keys=('mem_limit: 1g' 'cpus: 2' 'profiles: [debug]' 'pull_policy: always' 'runtime: nvidia' 'platform: linux/amd64' 'group_add: [video]')
for at in "${!keys[@]}"; do
    printf 'services:\n  web: {image: "example/web:2.0", %s}\n' "${keys[at]}" > "site$at.yml"
    echo "docker stack deploy -c site$at.yml site$at" >> deploy.sh
done
for level in warning info; do
    if [ $level = info ]; then run check --show info; else run check; fi
    exits 1; lacks 'plain text.*site[0-9]\.yml:2'
    for at in "${!keys[@]}"; do says "site$at\.yml:2"; done
done
