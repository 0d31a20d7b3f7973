# Only the key of the alias shows that the value is a password. It is reported once.
. "$LIB/hooks.sh"
shop
sed -i '1i x-a: \&a Zq7mZt52WcRx\nx-b: \&b [redis-server, --requirepass, Lp4nYs81VbQe]' stack.yml
commit
printf '    environment: {DB_PASSWORD: *a, MAIL_PASSWORD: *a}\n    command: *b\n' >> stack.yml
run check --format json; holds 'sorted(it["range"]["start"]["line"] for it in findings if it["rule"].startswith("secret-in")) == [1, 2]'
try_commit -a; exits 1; lacks 'Zq7mZt|Lp4nYs'
run diff main; lacks 'Zq7mZt|Lp4nYs'
