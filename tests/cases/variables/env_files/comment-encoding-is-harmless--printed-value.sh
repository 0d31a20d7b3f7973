# The output of `config` and `specs` is deployed, so a value that is not UTF-8 is an error there. A comment or an unused value is not.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4", environment: {TOWN: "${CITY}"}}}' > stack.yml
for command in config specs; do
    printf 'CITY=K\xf6ln\n' > shop.env
    attempt $command -c stack.yml shop --env-file shop.env
    exits 2; says 'shop.env:1'; says 'CITY'; says 'UTF-8'

    printf '# K\xf6ln\nOTHER=K\xf6ln\nCITY=Bonn\n' > shop.env
    run $command -c stack.yml shop --env-file shop.env
    exits 0; says Bonn
done
