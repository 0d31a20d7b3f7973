# None of these programs repairs a stack file, so an invalid constraint stays an error.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4", deploy: {placement: {constraints: [node.role = manager]}}}}' | put stack.yml
for step in 'aws s3 cp stack.yml s3://backups/' 'systemctl start backup@stack.yml stack.yml' 'envsubst < stack.yml | sponge stack.yml' \
    'curl -T stack.yml https://backup.example.org/' 'curl -o stack.yml https://git.example.org/shop/stack.yml'; do
    printf '%s\ndocker stack deploy -c stack.yml shop\n' "$step" | put deploy.sh
    run check; exits 1; says invalid-constraint
done
