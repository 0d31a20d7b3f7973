# The action passes the same options to `check` and to `diff`, so both leave out an ignored rule.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: nginx:1.27\n' | put stack.yml
put deploy.sh <<< 'docker stack deploy -c stack.yml shop'
commit
echo '    ports: ["127.0.0.1:80:80"]' >> stack.yml
run diff --git main; says port-host-ip-ignored
run diff --git main --ignore port-host-ip-ignored; lacks port-host-ip-ignored
