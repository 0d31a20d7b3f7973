# Docker itself, under any path, rejects a config whose content changed under the same name.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    configs: [site]
configs:
  site:
    file: ./site.txt
END
put deploy.sh <<'END'
/usr/bin/docker stack deploy -c stack.yml shop
END
echo one > site.txt
commit
echo two > site.txt
run diff HEAD
verdict ✗

# One direct deploy is enough, even beside a wrapper.
for client in docker.exe 'sudo -H docker --context docker-prod' '$DOCKER' 'ssh docker-host docker' \
    'docker-sdp stack deploy -c stack.yml shop; docker'; do
    echo "$client stack deploy -c stack.yml shop" > deploy.sh
    commit
    echo more >> site.txt
    run diff HEAD; verdict ✗; says 'error: the content of config'
done
