# The exporter does not start if its password file has only the password.
. "$LIB/lib.sh"
echo 'services: {metrics: {image: "oliver006/redis_exporter:v1.62.0", environment: {REDIS_PASSWORD: Hq4zLm82TxB}}}' | put stack.yml
run check
says 'as JSON'; says REDIS_PASSWORD_FILE
