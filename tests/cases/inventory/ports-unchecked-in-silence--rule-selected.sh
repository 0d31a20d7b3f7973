# Someone who selects the rule learns that it had no firewall to check. The hook does not repeat that.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0", ports: ["80:80"]}}' > stack.yml
run check; says 'no problems'; lacks 'required ports'
run check --select required-port-closed; says 'Not checked:.*the required ports'
echo 'nodes: {m1: manager, w1: worker}' > nodes.yml
run check --select required-port-closed; says 'Not checked:.*the required ports'
run check; says 'Not checked: 1 input'
run check -v; says 'Not checked:.*the required ports'
run check -v --ignore required-port-closed; lacks 'required ports'
commit
sed -i s/1.0/1.1/ stack.yml
hook stack.yml; lacks 'required ports'
