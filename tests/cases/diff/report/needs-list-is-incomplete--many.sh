# The list is never shortened, and the hook has it too.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment:
      AREA: ${ZONE:-east}
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
commit
sed -i 's/:-east//' stack.yml
for name in A B C D E F G H I J; do echo "      $name: \${VALUE_$name}" >> stack.yml; done
run diff HEAD; says 'needs[^.]*VALUE_J and ZONE'
hook stack.yml; says 'needs[^.]*VALUE_J and ZONE'
