# The user in an address of Azure's storage is the ID of a workspace. In an address of Redis, the same text is a password.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  report:
    image: example/report:1.4
    environment:
      SOURCE: abfss://3f2b8c1e-7a4d-4e9b-b6c2-91d0a5e7f348@lake.example.org/sales
END
run check stack.yml; verdict ✓
sed -i 's/abfss/redis/' stack.yml
run check stack.yml; says secret-in-environment
