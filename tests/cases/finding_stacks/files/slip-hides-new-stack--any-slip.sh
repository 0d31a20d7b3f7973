# The hook names a new file with a sign of Swarm, whatever hides its services, and wherever it is.
. "$LIB/lib.sh"
stack=$'services:\n  web:\n    image: example/web:1.4\n    deploy:\n      mode: global'
echo "$stack" > stack.yml
commit
for slip in s/services/Services/ s/services:/services/ 1d 's/^/ /' 2d 's/^  //' 's/  web:/  - web:/' 's/^  web/web/'; do
    sed "$slip" <<< "$stack" | put wiki/docker-compose.yml; git add -A
    echo "$slip"; hook wiki/docker-compose.yml; says 'wiki/docker-compose'
done
commit
echo "$stack" | put backup/stack.yml; git add -A
hook backup/stack.yml; says backup/stack
run diff HEAD; says backup/stack
