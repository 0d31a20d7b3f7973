# The deploy reaches its file through a linked directory. That is one stack.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n' | put sites/first/stack.yml
ln -s sites/first live
echo 'docker stack deploy -c live/stack.yml store' > deploy.sh
commit
run check --format json; holds '[it["name"] for it in report["stacks"]] == ["store"]'
printf 'services:\n  web:\n    image: example/web:1.5\n' | put sites/first/stack.yml
run diff HEAD --format json; holds 'outcomes == {"store_web": "restart"}'
commit
# The link now leads to another version.
printf 'services:\n  web:\n    image: example/web:1.6\n' | put sites/second/stack.yml
commit
ln -sfn sites/second live
run diff HEAD --format json; holds 'outcomes["store_web"] == "restart"'
