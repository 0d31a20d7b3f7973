# The file is certainly missing, but an application may start without an API key, so no failure is predicted.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
END
commit
echo '    environment: {SMS_KEY_FILE: /run/secrets/sms_key}' >>stack.yml
run check
exits 1; says 'error: .web. does not have the secret file'
run diff HEAD
exits 0; says 'does not have the secret file'; lacks 'and fail'

# The program might still fail, so a later restart is a risk too.
commit
sed -i s/1.4/1.5/ stack.yml
run diff HEAD
exits 0; verdict '!'; says 'does not have the secret file'
