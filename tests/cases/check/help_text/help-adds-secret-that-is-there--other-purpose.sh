# A secret with a suffix is meant too, also by a command. One that something else reads, or that is another credential, is not.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
check_with() {
    echo "services: {api: {image: 'example/api:1.4', secrets: [$1], $2}}" > stack.yml
    echo "secrets: {$1: {external: true}}" >> stack.yml
    run check
}
check_with mail_user_v2 'command: [serve, /run/secrets/mail_user]'; says 'use ./run/secrets/mail_user_v2.'
check_with mail_user_password 'environment: {MAIL_USER_FILE: /run/secrets/mail_user}'; says 'declare it'
check_with old_mail_user 'environment: {MAIL_USER_FILE: /run/secrets/mail_user, OLD_FILE: /run/secrets/old_mail_user}'; says 'declare it'
check_with replica_db_password 'environment: {DB_PASSWORD_FILE: /run/secrets/db_password}'; says 'declare it'
check_with smtp_password 'environment: {DB_PASSWORD_FILE: /run/secrets/password}'; says 'declare it'
check_with eu_mail_user_v2 'environment: {A_FILE: /run/secrets/eu_mail_user, B_FILE: /run/secrets/mail_user}'; lacks 'use ./run/secrets/eu_mail_user_v2'
