# `--fail-on` decides which rows get ✗, but a warning still does not make a deploy fail.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
printf 'services:\n  web:\n    image: example/web:1.4\n  mailer:\n    image: example/mailer:2.0\n' | put stack.yml
commit
sed -i '/mailer/d' stack.yml; commit 'Retire the mailer'
echo '    networks: [front]' >> stack.yml; commit 'Join a network'
run diff --last 2 --fail-on warning
says '✗ [0-9a-f]{8} Retire the mailer'
says '1 of these 2 deploys would have failed, and 1 more was risky'
