# A service has its worst effect among the commands that deploy its stack.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  api: {image: "example/api:${TAG}"}
  web: {image: "example/web:1.4"}
END
put release.sh <<'END'
export TAG=$(git rev-parse HEAD)
docker --host "ssh://$MANAGER" stack deploy -c stack.yml shop
END
put scripts/manual.sh <<'END'
ssh "root@$1" "cd /srv/shop && TAG=$2 docker stack deploy -c stack.yml shop"
END
commit
sed -i 's/web:1.4/web:1.5/' stack.yml
run diff HEAD; once 'web will restart'; says 'because TAG is the commit'; lacks 'If TAG has changed'
verdict '✓ 2 services will restart'
