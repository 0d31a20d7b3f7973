# A file with a password becomes a secret, unless Git has it: `check` refuses such a secret.
. "$LIB/convert.sh"
echo 'services: {api: {image: "example/api:1.0", volumes: ["./mail.env:/app/.env:ro"]}}' > compose.yml
echo MAIL_PASSWORD=Zt8-quarry-41mW > mail.env
echo mail.env > .gitignore
commit
converts 0
sends api "len(box['Secrets']) == 1"
rm .gitignore stack.yml
commit
converts 0; says 'stays a bind mount.*secret-file-tracked'
run check -c stack.yml shop --format json; holds 'not errors'
