# A proposed secret has a name of its own: not that of a declared one, nor that of another password with an equal value.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
# secret_of LINE: a Python expression for the secret that the help for this line proposes.
secret_of() { echo "[it['help'].split(chr(96))[1] for it in findings if it['rule'].startswith('secret-') and it['range']['start']['line'] == $1][0]"; }
put stack.yml <<'END'
services:
  shop:
    image: example/shop:1.4
    environment:
      SHOP_ADMIN_PASSWORD: Vq7-mzT41kRw
      ADMIN_PASSWORD: Vq7-mzT41kRw
      SHOP__mail__PASSWD: Hn3-xcB82pLd
      API_PASSWORD: Zt5-wqK69fNs
      SHOP_QUEUE_PASSWORD: ${ONE}
      QUEUE_PASSWORD: ${TWO}
    secrets: [api_password]
secrets:
  api_password: {external: true, name: shop_api_password}
END
run check --format json --show all
holds "$(secret_of 5) == 'shop_admin_password' != $(secret_of 6)"
holds "$(secret_of 7) == 'shop_mail_passwd'"
holds "$(secret_of 8) != 'shop_api_password'"
holds "$(secret_of 9) == 'shop_queue_password' != $(secret_of 10)"
