# Each limit moves to `deploy`, next to those that are there.
. "$LIB/convert.sh"
put compose.yml <<'END'
services:
  web:
    image: example/web:1.0
    cpus: 0.5
    pids_limit: 50
    mem_reservation: 67108864
    deploy: {resources: {reservations: {cpus: 0.25}}}
END
converts 0
sends web "task['Resources'] == {'Limits': {'NanoCPUs': 500000000, 'Pids': 50}, 'Reservations': {'NanoCPUs': 250000000, 'MemoryBytes': 64 << 20}}"
