# An inventory that comes from another tool can have passwords.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0"}}' > stack.yml
for password in Zq7-wV93kTmX otter22 '"plum otter kettle"'; do
    printf 'nodes:\n  m1: {role: manager, password: %s}\n' "$password" > nodes.yml
    run check; says 'password: .?\*{7}'; lacks 'wV93|otter'
    run nodes check; says 'password: .?\*{7}'; lacks 'wV93|otter'
    run plan; lacks 'wV93|otter'
done
run check --show-secrets; says otter
