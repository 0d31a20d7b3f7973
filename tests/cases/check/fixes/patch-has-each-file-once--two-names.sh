# Two stacks share a file. Its fixes are one patch, which applies unless it has a masked secret.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n    deploy: {replica: 2}\n' > stack.yml
printf 'docker stack deploy -c stack.yml shop\ndocker stack deploy -c ./stack.yml outlet\n' > deploy.sh
commit
run check --diff --unsafe-fixes; exits 1; lacks masked
git apply -p0 <<< "$stdout"
run check; exits 0
git checkout -q stack.yml
echo '    environment: {SMTP_PASSWORD: k7Vq9tLm2Xw4}' >> stack.yml
run check --diff --unsafe-fixes; says masked; lacks k7Vq9
