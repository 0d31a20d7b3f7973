# The stack, the service, an environment or a version may be added to any name. Another credential is never offered.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
# check_with SECRET VARIABLE FILE
check_with() {
    echo "services: {api: {image: 'example/api:1.4', secrets: [$1], environment: {$2: /run/secrets/$3}}}" > stack.yml
    echo "secrets: {$1: {external: true}}" >> stack.yml
    run check
}
check_with shop_admin_password ADMIN_PASSWORD_FILE admin_password; says 'use ./run/secrets/shop_admin'
check_with api_root_password_prod_v2 ROOT_PASSWORD_FILE root_password; says 'use ./run/secrets/api_root'
check_with stripe_api_key STRIPE_API_KEY_FILE api_key; says 'use ./run/secrets/stripe_api'
check_with mailgun_api_key STRIPE_API_KEY_FILE api_key; says 'declare it'
check_with smtp_secret JWT_SECRET_FILE secret; says 'declare it'
check_with db_password CACHE_DB_PASSWORD_FILE cache_db_password; says 'declare it'
check_with ssh_key_public SSH_KEY_FILE ssh_key; says 'declare it'
check_with db_host DB_PASSWORD_FILE db; says 'declare it'
