# A translation that all users share is made once, under the anchor.
. "$LIB/convert.sh"
put compose.yml <<'END'
# The shop.
x-app: &app
  image: example/app:${TAG:-1.0} # one image
  # Measured under load.
  mem_limit: 256m
services:
    web: &web
        <<: *app
        container_name: front   # old scripts
        networks:
        # the only one
        - default
    second:
        <<: *web
        container_name: back
END
converts 0
for text in '# The shop.' '${TAG:-1.0} # one image' '# Measured under load.' '# old scripts' '# the only one' '<<: *app'; do has "$text"; done
[ "$(grep -c 256m stack.yml)" = 1 ] || fail 'the limit is not shared'
sed -n '/^x-app/,/^services/p' stack.yml | grep -q 256m || fail 'the limit has left its anchor'
sends second "task['Resources']['Limits']['MemoryBytes'] == 256 << 20 and sorted(task['Networks'][0]['Aliases']) == ['back', 'second']"
sed -i 's/$/\r/' compose.yml; cp stack.yml unix.yml; converts 0 --force
sed 's/$/\r/' unix.yml | cmp - stack.yml || fail 'the line breaks differ'
echo '{"services": {"web": {"image": "example/web:1.0", "scale": 2}}}' > compose.yml; converts 0 --force
sends web "spec['Mode']['Replicated']['Replicas'] == 2"
