# The salt of a user is no secret in any format, but that of an application is.
. "$LIB/lib.sh"
salt=3fa91c07be5d42688d10c7e4a95b2f61
echo '{services: {web: {image: "example/web:1.4", configs: [data]}}, configs: {data: {file: ./data}}}' > stack.yml
for text in "users:\n  ann:\n    salt: $salt" "- email: ann@example.org\n  password_salt: $salt" \
    "[[users]]\nsalt = \"$salt\"" "<user name=\"ann\">\n  <salt>$salt</salt>\n</user>"; do
    printf '%b\n' "$text" > data
    run check --format json stack.yml; checked stack.yml; holds 'not errors + warnings'
done
for text in "user: shop\npassword_salt: $salt" "users:\n  salt: $salt" "- user: ann\n  API_TOKEN_SALT: $salt" \
    "[[users]]\n[security]\nsalt = \"$salt\"" "<user>shop</user>\n<salt>$salt</salt>"; do
    printf '%b\n' "$text" > data
    run check --format json stack.yml; holds '[it["rule"] for it in errors] == ["secret-in-config"]'
done
