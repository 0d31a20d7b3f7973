# A value that becomes known is checked, and gets no warning. It does get one where the old value decides about data.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:${TAG}
  db:
    image: postgres:${VERSION}
    volumes: [data:/var/lib/postgresql/data]
volumes: {data: {}}
END
commit
sed -i.old 's/${TAG}/1.4/' stack.yml && rm stack.yml.old
run diff HEAD; verdict ✓; says '1\.4'
commit
sed -i.old 's/${VERSION}/17/' stack.yml && rm stack.yml.old
run diff HEAD; verdict not ✓; says 'depending on the value'
commit
sed -i.old 's/1\.4/${TAG}/' stack.yml && rm stack.yml.old
run diff HEAD; verdict not ✓; says 'depending on the value'
