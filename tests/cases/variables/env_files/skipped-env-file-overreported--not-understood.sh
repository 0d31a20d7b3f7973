# The second script may get the variable in a way that is not followed.
. "$LIB/lib.sh"
put stack.yml <<< 'services: {web: {image: "example/web:1.4", environment: {DB_HOST: "${DB_HOST}"}}}'
echo DB_HOST=db.example.org > live.env
printf 'set -a\n. ./live.env\ndocker stack deploy -c stack.yml shop\n' | put deploy.sh
for start in '. /etc/shop/settings;' 'eval "$(print-settings)";' 'with-settings'; do
    echo "$start docker stack deploy -c stack.yml shop" > update.sh
    commit
    run check; says 'no (problems|errors or warnings)'; lacks 'variable-not-passed'
done
