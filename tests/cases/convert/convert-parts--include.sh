# The paths of an included file start at that file, and then at the output.
. "$LIB/convert.sh"
printf 'include: [mail/compose.yml]\nservices:\n  web: {image: example/web:1.0}\n' | put compose.yml
put mail/compose.yml <<'END'
services:
  mail:
    image: example/mail:1.0
    env_file: mail.env
    configs: [rules]
configs:
  rules: {file: ./rules.txt}
END
echo RELAY=none | put mail/mail.env; echo all | put mail/rules.txt
converts 0
sends mail "env == {'RELAY': 'none'} and len(box['Configs']) == 1"
mkdir deploy; run convert -o deploy/stack.yml; exits 0; has ../mail/rules.txt deploy/stack.yml
echo LEVEL=3 | put mail/.env
converts 0 --force
