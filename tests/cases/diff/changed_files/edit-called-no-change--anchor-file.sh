# The anchor is defined in a file that a program adds to the stack.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
echo 'python3 render.py stack.yml | docker stack deploy -c - shop' > deploy.sh
printf 'x-small: &small\n  limits: {memory: 128M}\n' | put shared/anchors.yml
sed -i '3a\    deploy:\n      resources:\n        <<: *small' stack.yml; commit
sed -i s/128M/1G/ shared/anchors.yml
run diff HEAD; verdict '?'; says 'anchors.yml'
