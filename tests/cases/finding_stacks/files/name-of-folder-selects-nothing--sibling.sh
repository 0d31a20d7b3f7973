# A second guessed stack changes the guessed name of the first. `-s` with the name of the folder still selects it.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' | put web-stack.yml
commit
run check -s shop --format json; checked web-stack.yml
echo 'services: {mail: {image: "example/mail:1.4"}}' | put mail-stack.yml
run check -s shop --format json; checked web-stack.yml mail-stack.yml
attempt check -s blog; exits 2; says 'no stack `blog`'
attempt config -s shop; exits 2; says '`mail-stack.yml` or `web-stack.yml`'
