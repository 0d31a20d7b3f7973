# Without an admin account, a new Nextcloud ignores its database if only the password is in a file. No fix creates that mix.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  files:
    image: nextcloud:31
    environment:
      MYSQL_HOST: db.example.org
      MYSQL_DATABASE: files
      MYSQL_USER: files
      MYSQL_PASSWORD: Hq4-zLm82TxB
END
run check stack.yml --format json
holds '[bool(it.get("fix")) for it in findings if it["rule"] == "secret-in-environment"] == [False]'
sed -i 's|MYSQL_PASSWORD:.*|MYSQL_PASSWORD_FILE: /etc/word|' stack.yml
run check stack.yml --select file-variable-unsupported; says 'ignores .MYSQL_PASSWORD_FILE.*MYSQL_USER_FILE'
sed -i -E 's,(MYSQL_(USER|DATABASE)): files,\1_FILE: /etc/name,' stack.yml
run check stack.yml --select file-variable-unsupported; verdict ✓
