# No fix is offered if the config would expose a secret, be rejected, or differ from the mount.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
echo 'nodes: {alder: {role: manager}, birch: {}}' | put nodes.yml
echo 'password = Vq7mZ2xLp9Rt' > login.ini
echo 'Vq7mZ2xLp9Rt' > db_password.txt
seq 100000 > large.txt
touch empty.ini
echo 'color = blue' > site.ini
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    volumes:
      - ./login.ini:/login.ini:ro
      - ./db_password.txt:/db.txt:ro
      - ./large.txt:/large.txt:ro
      - ./empty.ini:/empty.ini:ro
      - ./untracked.ini:/untracked.ini:ro
      - ./site.ini:/writable.ini
      - ./${SITE:-site}.ini:/variable.ini:ro
  first: {image: "example/web:1.4", volumes: &shared ["./site.ini:/site.ini:ro"]}
  second: {image: "example/web:1.4", volumes: *shared}
END
commit
cp site.ini untracked.ini
run check; says relative-bind-mount; lacks --fix
run check --fix --unsafe-fixes; says 'fixed nothing'
