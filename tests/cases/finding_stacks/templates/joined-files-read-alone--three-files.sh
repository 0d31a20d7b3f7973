# The version of the first file holds for the whole text, and the third file continues `services`. A mistake in an anchor
# is reported where it is written.
. "$LIB/joined.sh"
put common.yml <<'END'
version: "3.8"
x-policy: &policy
  restart_policy: {condition: any}
x-ports: &ports
  - "80:http"
END
put admin.yml <<'END'
  admin:
    image: example/admin:1.4
    ports: *ports
END
deploys_with 'cat common.yml stack.yml admin.yml | docker stack deploy -c - shop'
only_error common.yml 5 ''

sed -i 's/80:http/80:80/' common.yml
echo '    networks: [back]' >> admin.yml
only_error admin.yml 4 back

# A file can even continue a service, which is no override of it.
printf '    ports:\n      - "81:81"\n' >> stack.yml
echo '      - "82:82"' > admin.yml
run check; verdict ✓
run config; says 'published: 81'; says 'published: 82'
