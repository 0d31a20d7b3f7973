# Wrong indentation hides an error. Correcting it adds nothing, with or without an earlier commit.
. "$LIB/hooks.sh"
stack() {
    shop
    printf '  proxy:\n    image: traefik:v3.6.2\n    ports: ["8080:8080"]\n    command: [--api.insecure=true]\n' >> stack.yml
}
for has_history in true false; do
    for mistake in 's/^    command/  command/' 's/^    command/      command/' 's/^  proxy/    proxy/' 's/^    image: tr/   image: tr/'; do
        rm -rf .git; stack
        if $has_history; then commit; fi
        sed -i "$mistake" stack.yml; commit
        stack; hook; exits 0
    done
    run diff HEAD --new --fail-on error; exits 0
    echo '    environment: {MAIL_PASSWORD: Jd6-made-Up27w}' >> stack.yml
    hook; exits 1; lacks insecure-admin-interface
done
