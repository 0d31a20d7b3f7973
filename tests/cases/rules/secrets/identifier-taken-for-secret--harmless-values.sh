# A small number, an empty file, the key of a query and the example of a manual are no secrets.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment: {PASS_REQS: 300, AWS_SECRET_ACCESS_KEY: wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY}
    configs: [board]
    secrets: [db]
configs: {board: {file: ./board.json}}
secrets: {db: {file: ./db.txt}}
END
printf '{\n  "key": "Q-5b1f07c2-3a9d-4e68-b7c4-91d2e8f3a640-0"\n}\n' > board.json
echo > db.txt
commit
run check --format json; holds 'not any(it["rule"].startswith(("secret-in", "secret-file")) for it in findings)'
echo orders > db.txt
run check; exits 1; says secret-file-tracked
