# A program deploys the listed file, so its error is a warning. The command in the report makes it an error.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4", deploy: {placement: {constraints: [node.role = manager]}}}}' | put shop.yml
echo 'subprocess.run(["docker", "stack", "deploy", "-c", "shop.yml", "shop"])' | put deploy.py
commit
run add -c shop.yml shop
run check; exits 0
says 'run `swarm-plan add -c shop.yml --deployed-with docker shop`'
run add -c shop.yml --deployed-with docker shop
run check; exits 1; says invalid-constraint; lacks deployed-with
