# An application can do without its temporary files and its logs, however their setting is spelled.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  app:
    image: example/app:1.4
    command: [serve, --logdir=/data/old/access]
    environment: {LOG_DIR: /data/old/log, APP_LOGS_PATH: /data/old/logs, TEMPDIR: /data/old/temp}
    volumes: ["data:/data"]
    deploy: {placement: {constraints: [node.hostname == alder]}}
volumes: {data: {}}
END
commit
sed -i 's,/data/old,/var/new,g' stack.yml
run diff HEAD --fail-on warning; exits 0; says 'app will restart'
