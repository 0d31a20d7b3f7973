# The text after `:?` is an error message, and never becomes the value.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
printf 'services:\n  web:\n    image: example/web:1.4\n' | put stack.yml
commit
printf '    environment:\n      API_TOKEN: ${API_TOKEN:?ask the operator}\n' >> stack.yml
run diff main; says 'API_TOKEN:\?ask the operator'
