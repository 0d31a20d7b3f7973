# Compose keeps the volume that an image declares. A task gets a new one, so the tables would be gone.
. "$LIB/lib.sh"
convert() { rm -f stack.yml; printf 'services:\n  db: {%s}\nvolumes: {data: {}}\n' "$1" > compose.yml; run convert; }
POSTGRES='image: "postgres:15", environment: [POSTGRES_HOST_AUTH_METHOD=trust'
convert "$POSTGRES]"; exits 1; says 'outside any named volume'; says /var/lib/postgresql/data
convert "$POSTGRES], volumes: ['data:/var/lib/postgresql']"; exits 1; says 'outside any named volume'
convert "$POSTGRES], volumes: ['data:/var/lib/postgresql/data']"; exits 0
convert "$POSTGRES, PGDATA=/srv/db/15], volumes: ['data:/srv/db']"; exits 0
convert "$POSTGRES], command: pg_dump -h db.example.org"; lacks 'outside any named volume'
convert 'image: "redis:7"'; exits 0
convert 'image: "redis:7", command: redis-server --appendonly yes'; exits 1
printf 'FROM scratch\nVOLUME /uploads /tmp\n' > Dockerfile
convert 'build: .'; says /uploads
