# A large file has more withheld fixes than could be tried one by one. Each gets its own reason, and the others are made.
. "$LIB/lib.sh"
printf 'docker stack deploy -c stack.yml %s\n' live trial > deploy.sh
{
    echo services:
    for number in $(seq 20); do
        printf '  db%s:\n    image: mariadb:11.4\n    environment:\n' "$number"
        printf '      %s: Hq4-zLm82TxB%s\n' MARIADB_PASSWORD "$number" MARIADB_ROOT_PASSWORD "$number"
    done
    printf '  web:\n    image: example/web:1.4\n    tmpfs: [/scratch]\n'
    seq -f '# This is line %g of a long comment.' 1000
} > stack.yml
commit
run check --format json; holds '[it["rule"] for it in errors + warnings if it["fix"]] == ["key-ignored"]'
run check --fix --unsafe-fixes --format json; says 'fixed 1 problem'
holds 'all("would get the secret `live_%s_" % it["service"] in str(it["notes"]) for it in errors) and len(errors) == 40'
