# A long report shows the help once for each rule with errors.
. "$LIB/lib.sh"
for name in a b c d e f g h i j k; do
put $name/stack.yml <<END
services:
  web:
    image: example/$name:1.0
    environment: {DB_PASSWORD: Kx9-vTq27Lm$name}
    deploy: {replica: 2}
END
done
run check; exits 1
says 'help: did you mean `replicas`'; lacks 'did you mean.*did you mean'
says 'rule: secret-in-environment .* = help: .* k/stack.yml:4 \(DB_PASSWORD\)'; lacks Kx9
