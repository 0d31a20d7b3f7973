# Two stacks get different passwords. Both are hidden, and the report does not call them the same.
. "$LIB/lib.sh"
replicas=1
for it in blog shop; do
    echo "docker stack deploy -c $it.yml $it" >> deploy.sh
    printf 'services:\n  web:\n    image: example/%s:1.0\n    environment: {THE_VERY_LONG_DB_PASSWORD: Hunter2Kd83jd}\n    deploy: {replicas: %s}\n' $it $replicas > $it.yml
    replicas=3
done
commit
sed -i s/Kd83jd/Wq7Lm2/ blog.yml; sed -i s/Kd83jd/Xv91Tb/ shop.yml
run diff HEAD; says THE_VERY_LONG_DB_PASSWORD; lacks 'the same edit'
