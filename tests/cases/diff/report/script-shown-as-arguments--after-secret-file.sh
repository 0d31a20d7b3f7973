# A line that reads a secret from a file or a variable is complete, so the line below it stays readable.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  job:
    image: example/tools:3.1
    command:
      - sh
      - -c
      - |
        export DB=$$(cat /run/secrets/db_password)
        migrate --step 1
        connect $$API_TOKEN
        serve --workers 1
END
commit
sed -i 's/ 1$/ 2/' stack.yml
run diff HEAD; says 'step 2'; says 'workers 2'
