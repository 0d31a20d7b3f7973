# In one merge key with a list, the first alias wins with Docker 26 too.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
version: "3.9"
x-base: &base {hostname: cedar, working_dir: /srv/base}
x-site: &site {hostname: birch}
services:
  web:
    image: example/web:1.4
    <<: [*base, *site]
END
put nodes.yml <<'END'
nodes:
  alder: {role: manager, engine: "26.1.5"}
END
run specs -c stack.yml -s shop; exits 0
says cedar; says /srv/base; lacks birch
