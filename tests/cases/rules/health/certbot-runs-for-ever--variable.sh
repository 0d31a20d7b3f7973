# A variable for the domain doesn't keep Certbot from exiting.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  certbot:
    image: certbot/certbot:v5.0.0
    command: certonly --webroot -w /srv -d ${DOMAIN}
END
run check
says one-shot-repeated
