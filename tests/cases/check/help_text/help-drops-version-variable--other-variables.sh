# A variable that is a number is raised. Any other one stays in the name, which gets a suffix.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
printf 'STAGE=prod\nEDIT=7\n' > .env
sed -i '1i set -a; . ./.env' deploy.sh

edit_config_named() {
    put stack.yml <<END
services:
  web:
    image: nginx:1.27
    configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]
configs:
  site:
    name: $1
    file: ./site.conf
END
    echo 'server { listen 80; }' > site.conf
    commit
    echo 'server { listen 80; gzip on; }' > site.conf
    run diff HEAD
    exits 1
}

edit_config_named 'site-${STAGE}-${EDIT}'; says 'raise `EDIT`, which is now 7,'; lacks 'such as'
edit_config_named 'site-${SITE_VERSION:-a}'; says 'raise `SITE_VERSION` to give'
edit_config_named 'site-${STAGE}'; says '`name: site-\$\{STAGE\}_v2`'
edit_config_named 'site-$STAGE'; says '`name: site-\$\{STAGE\}_v2`'
edit_config_named 'site-${STAGE}_v2'; says '`name: site-\$\{STAGE\}_v3`'
