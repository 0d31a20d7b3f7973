# The password starts with a dollar sign, which the stack file has to double. The secret needs a single one.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'services: {db: {image: "postgres:17", environment: {POSTGRES_PASSWORD: $$Hq7mzT41kRw}}}' > stack.yml
run check; says 'a single .\$.'

# Docker takes an env file as it is.
echo 'POSTGRES_PASSWORD=$$Hq7mzT41kRw' > db.env
echo 'services: {db: {image: "postgres:17", env_file: db.env}}' > stack.yml
run check; says POSTGRES_PASSWORD_FILE; lacks 'a single .\$.'
