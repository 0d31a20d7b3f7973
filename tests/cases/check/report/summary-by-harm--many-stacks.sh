# A summary has the message and the place of what stops a deploy, before one entry for all passwords.
. "$LIB/lib.sh"
for it in a b c d e; do
    printf 'services:\n  web:\n    image: example/web:1.4\n    environment: {SMTP_PASSWORD: k7Vq9tLm2Xw4}\n' | put $it.yml
    echo "docker stack deploy -c $it.yml $it" >> deploy.sh
done
echo '    restrat: always' >> e.yml
run check; exits 1; lacks k7Vq9
says 'STOPS THE DEPLOY error: unknown key `restrat`.* e\.yml:5:5 rule: unknown-key .* SECURITY error: `SMTP_PASSWORD`.* a\.yml:4:34, b\.yml:4:34, c\.yml:4:34, d\.yml:4:34, e\.yml:4:34 '
