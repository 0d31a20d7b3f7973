# No file and no report gets a value of `.env`, wherever Compose would use it.
. "$LIB/convert.sh"
put compose.yml <<'END'
services:
  web:
    image: example/web:1.0
    env_file: .env
    environment:
      FIRST: ${ABSENT:-${WORD}}
      SECOND: ${WORD:+is-${WORD}}
    configs: [site]
    secrets: [token]
configs:
  site: {content: "word ${WORD}"}
secrets:
  token: {environment: WORD}
END
printf 'WORD="marzipan"\nTITLE=two words\n' > .env
converts 1 -v; lacks marzipan; has_no marzipan; has_no marzipan stack.files; has_no 'two words'
says 'printf %s "\$WORD". \| docker secret create shop_token -'
export WORD=other
run config -c stack.yml --show-secrets; says 'FIRST: other'; says 'SECOND: is-other'; says 'WORD: other'
