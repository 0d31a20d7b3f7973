# The variable falls back to its default, or becomes unknown. Neither has a finding, so both commands name it.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:${TAG}"}}' > stack.yml
printf 'set -a\n. ./prod.env\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
printf 'TAG=1.4\nUNUSED=1\n' > prod.env
commit
echo TAG=1.4 > prod.env; git add -A
hook prod.env; says '✓'
echo UNUSED=1 > prod.env; git add -A
hook prod.env; says TAG; lacks '✓'
run diff HEAD; says TAG; lacks '✓'
