# Each kind of slip in a path stays an error after `add`, and gets "did you mean" instead of the advice to run `add`.
. "$LIB/lib.sh"
echo 'MODE=live' | put conf/web-server.env
commit
for name in web-sever.env web-serverr.env wbe-server.env Web-Server.env web_server.env web-server.evn web-servar.env; do
    printf 'services:\n  web:\n    image: example/web:1.4\n    env_file: [conf/%s]\n' $name | put stack.yml
    rm -f swarm-plan.toml
    run check; says 'did you mean `conf/web-server.env`'; lacks 'swarm-plan add'
    run add -c stack.yml --rewritten-by fill.sh shop; lacks given-files
    run check; exits 1; says 'did you mean'
done
run check --fix --unsafe-fixes
grep -qF 'conf/web-server.env' stack.yml || fail "the fix does not correct the path"
