# Programs put the path before or after the words. A secret that cannot be executed has another cause.
. "$LIB/lib.sh"
for line in "cat: /run/secrets/db: Permission denied" "Error: EACCES: permission denied, open '/run/secrets/db'" \
    "java.nio.file.AccessDeniedException: /run/secrets/db"; do
    run explain "$line"; says 'cannot read a secret'; says secret-unreadable-by-user
done
run explain 'unable to start container process: exec: "/run/secrets/start": permission denied'
says 'to be executed'; lacks 'cannot read a secret'
