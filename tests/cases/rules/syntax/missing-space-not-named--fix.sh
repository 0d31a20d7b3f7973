# The missing spaces are added. A last key without its colon is not blamed on its indentation.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
printf 'services:\n  web:\n    image:nginx:1.27\n  api:\n    image: example/api:1.0\n    ports:\n      -80:80\n' > stack.yml
run check --format short; says 'space is missing after the colon'; says 'space is missing after the dash'
run check --fix --unsafe-fixes; exits 0
printf 'volumes:\n  data:\nnetworks\n' >> stack.yml
run check; says 'has no colon'; lacks 'too far'
