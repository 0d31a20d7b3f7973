# The report says which error is gone, and names the new secret once.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    secrets: [mail_key]
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
commit
echo 'secrets: {mail_key: {external: true}}' >> stack.yml
run diff HEAD; says 'no longer rejects shop'; says 'fixes an error: secret .mail_key. is not declared'; once 'needs the secret mail_key'
