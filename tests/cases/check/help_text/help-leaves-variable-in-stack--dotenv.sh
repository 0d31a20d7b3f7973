# Once `MAIL_PASS` leaves `.env`, Docker rejects `${MAIL_PASS:?}`. The help must also remove the variable of the service.
. "$LIB/lib.sh"
printf 'set -a; . ./.env; set +a\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
echo 'MAIL_PASS=Vq7-mzT41kRw' > .env
echo 'services: {api: {image: "example/api:1.4", environment: {SMTP_PASSWORD: "${MAIL_PASS:?}"}}}' > stack.yml
commit
run check; says 'remove .SMTP_PASSWORD. from the .environment. of .api. 4\. remove .MAIL_PASS. from this file'

# A variable that holds more than the password stays.
echo 'services: {api: {image: "example/api:1.4", environment: {SMTP_URL: "smtp://shop:${MAIL_PASS:?}@mail.example.org"}}}' > stack.yml
run check; says 'remove the password from .SMTP_URL.'; lacks 'remove .SMTP_URL.'
