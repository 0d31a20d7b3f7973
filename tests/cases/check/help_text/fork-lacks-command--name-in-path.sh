# A directory named `silo` does not give the fork a program `minio`. A script that calls `/usr/bin/silo` knows the new name,
# and may choose between both.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  files:
    image: pgsty/silo:RELEASE.2026-10-18T00-00-00Z
    entrypoint: [sh, -c, 'mkdir -p /data/silo && exec minio server /data/silo']
END
run check stack.yml --select script-not-executable; says 'has no program .minio.'; says 'with .silo.'

sed -i 's|mkdir -p /data/silo &&|test -x /usr/bin/silo \&\& exec /usr/bin/silo server /data/silo;|' stack.yml
run check stack.yml --select script-not-executable --format json; holds 'not findings'; checked stack.yml
