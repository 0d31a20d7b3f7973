# Each of these commands migrates and exits, unless the service shows that it is a server.
. "$LIB/lib.sh"
check_with() {
    printf 'services:\n  schema:\n    image: example/shop:4.2\n    command: %s\n    %s\n' "$1" "${2:-}" > stack.yml
    run check --format json
}
for command in 'yarn db:migrate' 'npx knex migrate:latest' 'npx typeorm -d data.js migration:run' \
    'php bin/console doctrine:migrations:migrate -n' 'mix ecto.migrate' 'dotnet ef database update' './migrate.sh' \
    'goose -dir sql postgres db up' 'alembic -c db.ini upgrade head' 'liquibase update' 'python -m shop.migrate' \
    'wait-for db:5432 -- pnpm run migrate:prod'; do
    check_with "$command"; holds '[it["rule"] for it in warnings] == ["one-shot-repeated"]'
done

is_silent='report["stacks"] and all(it["rule"] != "one-shot-repeated" for it in findings)'
for command in 'npm run start:migrate' 'celery -A shop worker -Q migrations' 'shop --dir migrations'; do
    check_with "$command"; holds "$is_silent"
done
check_with migrate 'ports: ["80:80"]'; holds "$is_silent"
