# A move to `latest` is an upgrade to the version of that day, and no upgrade if the service already had that version.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
deploy_on() {
    put stack.yml <<END
services:
  db:
    image: postgres:$2
    deploy:
      placement: {constraints: [node.hostname == one]}
    environment:
      POSTGRES_PASSWORD: \${DB_PASSWORD:?}
    volumes: [/srv/db:/var/lib/postgresql/data]
END
    GIT_COMMITTER_DATE=$1T12:00:00Z commit "Use $2"
}
deploy_on 2023-10-01 16
deploy_on 2023-12-01 latest
run diff --last 1
says 'this deploy would not have failed'

deploy_on 2024-01-01 16
deploy_on 2024-12-01 latest
run diff --last 1
says '✗ [0-9a-f]+ Use latest PostgreSQL 17 will not start with data from PostgreSQL 16'
