# Moving a password replaces the task, so a database without a volume loses its data. One with a volume gets no such note.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  db:
    image: postgres:17.5
    environment: {POSTGRES_PASSWORD: Kx9-vTq27LmW}
END
run check stack.yml --select secret-in-environment; says 'not on a volume, so save it'
printf '    volumes: ["data:/var/lib/postgresql/data"]\nvolumes: {data: {}}\n' >> stack.yml
run check stack.yml --select secret-in-environment; says 'use a Docker secret'; lacks 'not on a volume'
