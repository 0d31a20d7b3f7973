# A salt under a YAML anchor belongs to a user only if an alias makes it a user's record.
. "$LIB/lib.sh"
echo '{services: {web: {image: "example/web:1.4", configs: [data]}}, configs: {data: {file: ./data.yml}}}' > stack.yml
put data.yml <<'END'
clerk: &clerk
  salt: 3fa91c07be5d42688d10c7e4a95b2f61
users:
  ann: *clerk
END
run check --format json stack.yml; checked stack.yml; holds 'not errors + warnings'

sed -i 's/^users:/sites:/' data.yml
run check --format json stack.yml; holds '[it["rule"] for it in errors] == ["secret-in-config"]'
