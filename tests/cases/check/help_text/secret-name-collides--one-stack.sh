# Passwords without a name, or with the same one, get different secrets. The help and the fix agree on a name.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'MAIL_PASSWORD=Zt5-wqK69fNs' > one.env
echo 'MAIL_PASSWORD=Bd8-ryJ53gXc' > two.env
put stack.yml <<'END'
services:
  a: {image: "example/api:1.4", env_file: one.env}
  b: {image: "example/api:1.4", env_file: one.env}
  c: {image: "example/api:1.4", env_file: two.env}
  d: {image: "example/api:1.4", env_file: two.env}
  copy:
    image: example/copy:1.4
    command: [copy, "postgres://a:Hn4rXw72mQzd@old.example.org/", "postgres://a:Hn4rXw72mQze@new.example.org/"]
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD: Vq7-mzT41kRw
END
commit
run check --format json
holds 'len({it["help"].split(chr(96))[1] for it in errors if it["rule"].startswith("secret-in")}) == 5'
says 'create the secret .shop_db_postgres_password.'
run check --fix --unsafe-fixes
grep -q '/run/secrets/shop_db_postgres_password$' stack.yml || fail "the fix has chosen another name"
