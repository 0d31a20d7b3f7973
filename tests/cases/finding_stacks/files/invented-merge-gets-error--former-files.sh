# No command merges the old file of sizes any more, so its service without an image stops nothing.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n  indexer:\n    image: example/indexer:1.0\n' | put stack.yml
printf 'services:\n  web:\n    deploy: {replicas: 2}\n  indexer:\n    deploy: {replicas: 2}\n' | put sizes-1/small.yml
cp sizes-1/small.yml sizes-1/large.yml
echo 'docker stack deploy -c stack.yml -c "sizes-1/$1.yml" shop' | put deploy.sh
commit
printf 'services:\n  web:\n    image: example/web:2.0\n' | put stack.yml
printf 'services:\n  web:\n    deploy: {replicas: 2}\n' | put sizes-2/small.yml
sed -i s/sizes-1/sizes-2/ deploy.sh; git add -A
hook stack.yml deploy.sh sizes-2/small.yml; exits 0
run diff HEAD; exits 0
verdict '!'
