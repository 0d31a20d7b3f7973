# An exact edit leads among equals, and a key is listed before other strong passwords. No note names a place that is only counted.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
{
    printf 'services:\n  api:\n    image: example/api:1.4\n    environment:\n'
    for number in 1 2 3 4 5 6 7 8 9 10 11; do echo "      SHOP${number}_PASSWORD: Bd8-ryJ53gX$number"; done
    echo '      CF_DNS_API_TOKEN: q8Zk3vTn5RwYb7LmXc2HdJ9sPf4GaE6uNo1ViKtB'
    echo '      BACKUP_PASSPHRASE: admin123'
    printf '  db:\n    image: postgres:17\n    environment:\n      POSTGRES_PASSWORD: Vq7-mzT41kRw\n'
} > stack.yml
run check; exits 1
says 'error: .POSTGRES_PASSWORD. contains'; says 'POSTGRES_PASSWORD_FILE: /run/secrets/'
says 'also: stack\.yml:16 \(CF_DNS_API_TOKEN\)'; lacks 'BACKUP_PASSPHRASE'
run check -v; says 'Stored data might be encrypted'
