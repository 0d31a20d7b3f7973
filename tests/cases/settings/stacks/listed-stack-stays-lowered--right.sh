# A known step edits the file, and `deployed-with` would not change that, so the report does not suggest it.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4", deploy: {placement: {constraints: [node.role = manager]}}}}' | put shop.yml
printf 'python3 render.py shop.yml\ndocker stack deploy -c shop.yml shop\n' | put deploy.sh
commit
run add -c shop.yml shop
run check; exits 0; says invalid-constraint; lacks deployed-with
