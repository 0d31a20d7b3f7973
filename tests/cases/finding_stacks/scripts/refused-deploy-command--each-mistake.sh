# The Docker CLI 28.2.2 refuses each of these commands. The stack keeps the name that was meant.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n' > stack.yml

refuses() {
    echo "docker stack deploy $1" > deploy.sh
    run check --format json; exits 1
    holds '[(it["rule"], it["path"]) for it in errors] == [("deploy-command-refused", "deploy.sh")]'
    holds '[it["name"] for it in report["stacks"]] == ["shop"]'
    says "$2"
}
refuses '-c stack.yml shop web' 'second stack name'
refuses '-f stack.yml shop' 'replace .-f. with .-c.'
refuses 'stack.yml shop' 'add .-c. before'
refuses '-c stack.yml --detach false shop' 'replace the space'
refuses '-c stack.yml --with-registry-aut shop' 'with .--with-registry-auth.'
refuses '-c stack.yml --resolve-image=sometimes shop' 'always'
refuses '-c stack.yml' 'no stack name'
