# The config of `api` gets its new name, although the repair of `blog` edits a file that both stacks use.
. "$LIB/lib.sh"
printf 'nodes:\n  alder: {role: manager, memory: 8GiB}\n' > nodes.yml
put deploy.sh <<'END'
docker stack deploy -c common.yml -c api.yml api
docker stack deploy -c common.yml -c blog.yml blog
docker stack deploy -c wiki.yml wiki
END
service() { printf 'services:\n  %s:\n    image: example/%s:1.4\n' "$1" "$1"; }
service sidecar > common.yml
service blog > blog.yml
service wiki > wiki.yml
echo 'size = 50' > app.toml
put api.yml <<END
$(service api)
    configs: [app]
configs:
  app:
    file: ./app.toml
    name: app-$(sha256sum app.toml | cut -c1-8)
volumes:
  data:
END
commit

echo 'size = 100' > app.toml
echo '    volumes: [data:/data]' >> common.yml
printf '    environment:\n      DEBUG: true\n' | tee -a blog.yml >> wiki.yml
run check --new --fix --unsafe-fixes
grep -q "$(sha256sum app.toml | cut -c1-8)" api.yml || fail "the name lacks the new hash: $(grep name: api.yml)"
