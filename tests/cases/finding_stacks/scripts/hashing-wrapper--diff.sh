# docker-sdp appends a hash of the content to the name of each config, so Docker accepts an edited config.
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
docker-sdp stack deploy -c stack.yml shop
END
echo one > site.txt
commit
echo two > site.txt
run diff HEAD
verdict not ✗
exits 0
says 'warning: the content of config.*`docker-sdp` renames'
says 'web might restart'; lacks 'image:'
hook; exits 0; says 'docker-sdp'; lacks 'CI will fail'

# The wrapper excuses nothing else.
sed -i 's/configs: .site./configs: [other]/' stack.yml
run diff HEAD; verdict ✗
