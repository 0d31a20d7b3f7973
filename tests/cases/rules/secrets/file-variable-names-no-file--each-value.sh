# None of these values is a file in the container, and no report shows the password.
. "$LIB/lib.sh"
put secrets/db.txt <<< made-up
for value in ./secrets/db.txt '~/db.txt' /Users/kim/db.txt 'C:\Users\kim\db.txt' marmalade; do
    put stack.yml <<END
services:
  db:
    image: postgres:17.4
    environment: {POSTGRES_PASSWORD_FILE: '$value'}
    secrets: [db]
secrets: {db: {file: ./secrets/db.txt}}
END
    [ -d .git ] || commit
    run check stack.yml --format short; says 'secret-file-path-mismatch'
done
for command in check plan 'diff --git HEAD'; do run $command -c stack.yml; lacks marmalade; done
