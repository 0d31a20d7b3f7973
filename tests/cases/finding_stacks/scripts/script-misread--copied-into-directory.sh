# The target of `scp` is a directory although it has no final slash, so the stack finds its env file there.
. "$LIB/lib.sh"
put docker/stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    env_file: live.env
END
echo 'MODE=live' | put env/live.env
put deploy.sh <<'END'
scp docker/stack.yml ops@swarm.example.org:/srv/shop
scp env/live.env ops@swarm.example.org:/srv/shop
ssh ops@swarm.example.org 'cd /srv/shop && docker stack deploy -c stack.yml shop'
END
commit
run check
exits 0; lacks env-file-missing
says 'no (problems|errors or warnings)'
