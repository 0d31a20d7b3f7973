# A value that asks to be replaced is a placeholder, but `changeme` alone is a weak password.
. "$LIB/lib.sh"
check_password() {
    echo "services: {web: {image: 'example/web:1.4', environment: {DB_PASSWORD: $1, DB: 'mysql://app:$1@db.example.org'}}}" > stack.yml
    run check
}
for value in CHANGE_ME_32_CHARS_MINIMUM CHANGEME_redis change-this-value; do
    check_password $value; exits 0; says placeholder
done
check_password changeme; exits 1
