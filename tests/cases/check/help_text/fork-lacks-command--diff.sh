# A change to the fork fails if a shell still starts `minio`, and passes with the command from the help.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  files:
    image: minio/minio:RELEASE.2025-04-22T22-12-26Z
    entrypoint: [sh, -c, 'mkdir -p /data/receipts && exec minio server /data']
    volumes: ["objects:/data"]
    deploy:
      placement: {constraints: [node.hostname == data1]}
volumes:
  objects:
END
commit
sed -i 's|image: .*|image: pgsty/silo:RELEASE.2026-10-18T00-00-00Z|' stack.yml
run diff HEAD; exits 1; says 'has no program .minio.'; says 'with .silo.'
sed -i 's/exec minio/exec silo/' stack.yml
run diff HEAD; verdict ✓
