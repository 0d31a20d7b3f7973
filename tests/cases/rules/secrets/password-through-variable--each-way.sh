# Each of these variables gets a password, although none is set here.
. "$LIB/lib.sh"
put stack.yml <<'END'
x-shared: &shared {API_TOKEN: "${TOKEN}"}
services:
  app:
    image: example.org/app:1
    environment:
      <<: *shared
      DATABASE_URL: postgres://shop:${PW}@db.example.org:${PORT}/shop
      MAIL_PASSWORD:
      SITE: https://${HOST}/login
      TOKEN_LIFETIME: ${LIFETIME}
END
run check --show info --format json
holds 'sorted(it["message"].split("`")[3] for it in findings if it["rule"] == "secret-from-variable") == ["API_TOKEN", "DATABASE_URL", "MAIL_PASSWORD"]'
