# Each wrapper passes the name of the stack on to the script.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0"}}' > stack.yml
echo 'docker stack deploy -c stack.yml "$1"' | put scripts/up.sh
while read -r call; do
    echo "$call" > release.sh
    run plan; says market
done <<'END'
sudo -E -u ops scripts/up.sh market
timeout -k 5 300 /bin/bash -euo pipefail scripts/up.sh market
/usr/bin/env nice -n 5 flock /tmp/lock dash scripts/up.sh market
sh -ec 'scripts/up.sh market'
END
