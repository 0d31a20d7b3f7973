# Samples and the name of an external secret are no keys. An earlier key in the comment beside a real one stays hidden.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  api:
    image: example/api:1.4
    environment: {A_PASSWORD: "${A_PASSWORD}", SECRET_KEY: "${SECRET_KEY}", API_KEY: "${API_KEY}"}
    secrets: [db]
secrets:
  db: {external: true, name: "${DB_SECRET}"}
END
printf 'A_PASSWORD=minio123\nSECRET_KEY=dev-only-key-2024\nDB_SECRET=Shop_Db_2026a7\n' > .env
commit
run check --show problems; lacks 'secret-in-env-file'

echo 'API_KEY=Wq7Lm2Xv91Tb4Zr8 # previous key: Pq7Zr4Lm9Xv2Kt6Bn' >> .env
commit
run check; says 'secret-in-env-file'; lacks 'Wq7Lm2Xv91|Pq7Zr4Lm9X'
