# A few equal letters at the end of a value don't make it a run of one letter.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'services: {api: {image: "example/api:1.4", environment: {API_KEY: "${API_KEY}"}}}' > stack.yml
check_with() { echo "API_KEY=$1" > .env; commit; run check; }
for key in K7Q2M9-ZP4RT8-AAAA K7Q2M9-ZP4RT8-XXXX Lyon-2019-Wooooo; do
    check_with "$key"; exits 1; says secret-in-env-file
done
for placeholder in sk-proj-XXXX sk-AAAAAAAAAAAAAAAAAAAA; do
    check_with "$placeholder"; exits 0; lacks secret-in-env-file
done
