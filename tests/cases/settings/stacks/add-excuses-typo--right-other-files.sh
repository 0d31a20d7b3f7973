# A file with another number, purpose or service is no sign of a typo. A later supplied file extends `given-files`.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  app:
    image: example/app:1.4
    env_file: [app.env, node1.env, mq_login.env]
  api:
    image: example/api:1.4
    env_file: [api.env, node2.env, db_login.env]
END
for name in app node1 mq_login; do echo 'MODE=live' | put $name.env; done
commit
run add -c stack.yml shop; says 'given-files'
run check; exits 0; lacks 'did you mean'

sed -i 's/db_login.env/db_login.env, mail.env/' stack.yml
run check; exits 1; says 'swarm-plan add -c stack.yml shop'
run add -c stack.yml shop; says 'given-files = \["mail.env"\]'
run check; exits 0
