# What stops a deploy comes first, before one block for all passwords.
. "$LIB/lib.sh"
for it in a b c d e; do
    printf 'services:\n  web:\n    image: example/web:1.4\n    environment: {SMTP_PASSWORD: k7Vq9tLm2Xw4}\n' | put $it.yml
    echo "docker stack deploy -c $it.yml $it" >> deploy.sh
done
echo '    restrat: always' >> e.yml
run check; exits 1; lacks k7Vq9
says '^error: unknown key `restrat`.* e\.yml:5:5 rule: unknown-key .* error: `SMTP_PASSWORD`.* a\.yml:4:34 .* also: b\.yml:4 .*c\.yml:4 .*d\.yml:4 .*e\.yml:4 '
