# This Certbot sleeps between renewals and never exits. It is no one-off command.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  certbot:
    image: certbot/certbot:v3.0.1
    entrypoint: [sh, -c, 'while :; do certbot renew; sleep 12h; done']
    volumes: ["certificates:/etc/letsencrypt"]
volumes: {certificates: {}}
END
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
run check --format json
exits 0; checked stack.yml
holds 'not any(it["rule"] == "one-shot-repeated" for it in findings)'
