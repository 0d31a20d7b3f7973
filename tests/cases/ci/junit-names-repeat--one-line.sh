# GitLab keeps only one of several tests with the same name, so two findings on one line get different names.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web: {image: "example/shop:4.2", environment: {DB_PASSWORD: Hq4-zLm82TxB, MAIL_PASSWORD: Kx9-vTq27LmW}}
END
run check stack.yml --format junit
once 'name="secret-in-environment:2"'
once 'name="secret-in-environment:2 (2)"'
