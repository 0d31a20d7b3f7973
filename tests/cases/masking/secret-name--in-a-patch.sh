# The names of Docker secrets are no secrets, also in a file with an error. The patch applies.
. "$LIB/lib.sh"
for list in '[api_key]' '[api_key, db_password]' '["api_key"]' '[{source: api_key, target: key_1}]' '&all [api_key]'; do
    put stack.yml <<END
services:
  db: {image: "example/db:1", secrets: [db_password]}
  web:
    image: example/web:1.4
    secrets: $list
    depends_on: {db: {condition: service_started}}
secrets:
  api_key: {external: true}
  db_password: {name: db_password_2, external: true}
END
    run check --diff; says api_key; lacks '\*\*\*'
    git apply -p0 <<< "$stdout"
done
