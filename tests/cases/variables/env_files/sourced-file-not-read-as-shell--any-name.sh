# A sourced file sets its variables whatever its name is, and also through the files that it sources.
. "$LIB/lib.sh"
put stack.yml <<< 'services: {web: {image: "example/web:1.4", deploy: {replicas: "${N}"}}}'
for name in env.sh .envrc settings.conf lib/common.sh outer.env; do
    if [ $name = outer.env ]; then echo '. ./env.sh'; else echo 'export N=two'; fi | put $name
    printf '. ./%s\ndocker stack deploy -c stack.yml shop\n' $name | put deploy.sh
    commit
    run check --format json; holds '[it["rule"] for it in errors] == ["variable-type"]'
done
