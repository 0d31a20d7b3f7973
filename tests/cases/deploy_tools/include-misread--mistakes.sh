# What Compose refuses is an error. A file that is missing here may exist where the stack is deployed.
. "$LIB/lib.sh"
echo "docker compose config | sed '/^name:/d' | docker stack deploy -c - shop" > deploy.sh
printf 'include: [b.yml]\nservices: {web: {image: "example/web:1.0"}}\n' > compose.yaml
echo 'include: [compose.yaml]' > b.yml
commit
run check; exits 1; says 'has a cycle'
rm b.yml
run check; exits 0; says 'Not checked: .*compose.yaml'
echo 'services: {web: {image: "example/web:1.0", extends: absent}}' > compose.yaml
run check; exits 1; says 'no service `absent`'
