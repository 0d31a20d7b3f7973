# Decimal 660 lets user 1000 read the secret, and 0660 does not. That edit needs a review.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.0
    user: "1000:1000"
    secrets: [{source: token, mode: 660}]
secrets:
  token: {external: true}
END
commit
run specs -c stack.yml -s shop --show-secrets; exits 0; before=$stdout
run check; says file-mode-decimal
run check --fix
run specs -c stack.yml -s shop --show-secrets; exits 0
[ "$stdout" = "$before" ] || fail '--fix changed what a working stack deploys'
