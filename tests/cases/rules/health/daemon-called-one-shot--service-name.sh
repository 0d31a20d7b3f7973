# A service is often named after its daemon. Its name must not hide the downtime of an update.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
update() {
    echo "services: {$1: {image: 'example/app:1.0', command: $2}}" > stack.yml
    commit
    sed -i 's/1\.0/1.1/' stack.yml
    run diff HEAD
}
update account-migration 'node dist/account-migration.js'; says 'will restart with downtime'
update account-migration 'bus consume accounts'; says 'will restart with downtime'
update shop-migration 'alembic upgrade head'; says 'will run again'
update shop-migration '/app/prepare'; says 'will run again'
update migrations './user_migrations.sh'; says 'will run again'
