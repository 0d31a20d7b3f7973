# One stack name is deployed to staging and to production. These are two services, and the verdict counts both.
. "$LIB/lib.sh"
put Makefile <<'END'
first:
	docker stack deploy -c stack.yml -c staging.yml shop
second:
	docker stack deploy -c stack.yml -c production.yml shop
END
printf 'services:\n  web:\n    image: example/web:1.0\n' > stack.yml
for it in staging production; do printf 'services:\n  web:\n    environment: {MODE: %s}\n' $it > $it.yml; done
commit
sed -i s/1.0/1.1/ stack.yml
run diff HEAD
says '2 services will restart'
