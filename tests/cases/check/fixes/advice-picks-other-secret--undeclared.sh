# A secret with another word in its name is not a correction of a typo.
. "$LIB/convert.sh"
printf 'services:\n  web: {image: example/web:1.0, secrets: [mq_password]}\nsecrets:\n  db_password: {external: true}\n' > stack.yml
run check stack.yml --fix --unsafe-fixes; has '[mq_password]'; lacks 'did you mean'
