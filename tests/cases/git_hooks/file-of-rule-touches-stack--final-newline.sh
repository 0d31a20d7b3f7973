# Only the file of a secret changes, and gets a final newline.
. "$LIB/lib.sh"

put stack.yml <<'YAML'
services:
  diun:
    image: crazymax/diun:4.29
    environment: {DIUN_NOTIF_TELEGRAM_TOKENFILE: /run/secrets/bot_token}
    secrets: [bot_token]
secrets:
  bot_token: {file: ./bot_token.txt}
YAML
printf 'Rt5kQp93xVb7' > bot_token.txt
commit

echo >> bot_token.txt
hook bot_token.txt
says 'secret-ends-with-newline'
