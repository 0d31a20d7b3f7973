# Whole values share a block, in the stack file and in an env file. It quotes the place with an exact edit, and keeps
# the notes of all places. A password in a URL has its own block.
. "$LIB/lib.sh"
echo 'docker stack deploy -c shop.yml shop' > deploy.sh
echo 'PAYMENT_API_KEY=Zk4pW9sQ2mXv7LcT3b' > api.env
put shop.yml <<'END'
services:
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD: Vq7-mzT41kRw
    volumes: ["rows:/var/lib/postgresql/data"]
  api:
    image: example/api:1.4
    env_file: api.env
    environment:
      SMTP_PASSWORD: Zt5-wqK69fNs
      DB_URL: postgres://shop:Vq7-mzT41kRw@db/shop
volumes:
  rows:
END
run check; exits 1
says 'error: .POSTGRES_PASSWORD. contains a secret in plain text \(12 characters\), and so do 2 more variables'
says 'note: [^=]*For .POSTGRES_PASSWORD.: An existing database ignores a new value'
says '2\. replace .POSTGRES_PASSWORD. with .POSTGRES_PASSWORD_FILE: '
says 'also: api\.env:1 \(PAYMENT_API_KEY\) shop\.yml:11 \(SMTP_PASSWORD\)'
says 'error: .DB_URL. contains a password in plain text \(12 characters\) -->'
run check -v; lacks 'more variables'; says 'with .POSTGRES_PASSWORD_FILE: /run/secrets/shop_db_postgres_password.'
says '3\. remove .SMTP_PASSWORD.'; says 'or at least keep this env file out of Git, once'

for number in 1 2 3 4 5 6 7 8 9; do echo "SHOP${number}_PASSWORD=Bd8-ryJ53gX$number"; done >> api.env
run check; says 'and so do 11 more variables'; says 'SHOP7_PASSWORD\) and 2 more \(--show problems'
