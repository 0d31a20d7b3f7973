# An unknown program makes the env file of a service. It may be absent, and a committed copy hides no change.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n    env_file: web.env\n' > stack.yml
printf 'mold size.any web.env\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
echo 1 > size.any
commit
run check; exits 0
echo 2 > size.any
run diff HEAD; verdict '?'; says 'size.any'
printf 'mold size.any > web.env\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
echo SIZE=2 > web.env
commit
echo 3 > size.any
run diff HEAD; verdict '?'; says 'size.any'
