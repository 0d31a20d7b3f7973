# A script over the limit is named.
. "$LIB/lib.sh"
put stack.yml <<< 'services: {web: {image: "nginx:1.27"}}'
{ seq -f 'echo step %g' 100000; echo 'docker stack deploy -c stack.yml shop'; } | put deploy.sh
commit
run check
exits 0
says 'Not checked:.*deploy.sh.*too long'
