# A script now names a file that does not exist. The stack is not gone, and nobody is told to remove it.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' > shop.yml
echo 'services: {web: {image: "example/blog:1.4"}}' > blog.yml
printf 'docker stack deploy -c shop.yml shop\ndocker stack deploy -c blog.yml blog\n' > deploy.sh
commit
sed -i s/shop.yml/shpo.yml/ deploy.sh; git add -A
hook deploy.sh; says 'shpo\.yml'; lacks '✓'
run diff HEAD; says 'shpo\.yml'; lacks '✓|stack rm'
sed -i /blog/d deploy.sh; git rm -q blog.yml
run check --new; says 'shpo\.yml'; lacks '✓'
