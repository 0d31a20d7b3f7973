# Placeholders and samples are no errors, and stay masked. Weak passwords that work remain errors.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  api:
    image: example/api:1.4
    environment:
      MAIL_URL: smtp://user:pass@smtp.example.com:587
      BOT_TOKEN: bot-token
      SSO_CLIENT_SECRET: client_secret
      MAPS_API_KEY: fake_api_key
      DATABASE_URL: postgres://ledger:${PW:-ledger}@db.example.org/books
      QUEUE_USER: courier
      QUEUE_PASSWORD: ${QUEUE_PASSWORD:-courier}
  weak:
    image: example/api:1.4
    environment:
      DB_PASSWORD: db_password
      JWT_SECRET: jwt_secret
      CACHE_URL: redis://user:pass@cache.internal:6379
      BACKUP_PASSPHRASE: fake-horse-staple
      PUSH_TOKEN: not-a-real-token-Tg5mZc83hQvb
END
run check --format json
holds 'sorted(it["range"]["start"]["line"] for it in errors if it["rule"].startswith("secret-in")) == [15, 16, 17, 18, 19]'
holds 'sum(it["rule"].startswith("secret-in") for it in findings) == 11'
run check --show info; lacks 'fake_api_key|bot-token|user:pass@'
