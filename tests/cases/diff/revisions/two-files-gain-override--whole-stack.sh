# The old file is a whole stack. The report says that it was merged, and the suggested options show the real changes.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml -c production.yml shop' > deploy.sh
printf 'services:\n  web:\n    image: example/web:1.4\n' | tee running.yml > stack.yml
printf 'services:\n  web:\n    image: example/web:2.0\n' > production.yml
commit
run diff running.yml stack.yml; says 'both stacks are merged with production.yml.*-c stack.yml -c production.yml'
run diff running.yml -c stack.yml -c production.yml; says '1\.4 → 2\.0'; lacks merged
git mv production.yml 'live site.yml'
echo "docker stack deploy -c stack.yml -c 'live site.yml' shop" > deploy.sh
run diff running.yml stack.yml; says "with .-c stack.yml -c 'live site.yml'"
