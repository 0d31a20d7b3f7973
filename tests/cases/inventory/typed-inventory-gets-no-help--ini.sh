# An Ansible inventory in INI format is named as such, but broken YAML is not.
. "$LIB/lib.sh"
put stack.yml <<< 'services: {web: {image: "example/web:1.4"}}'
for text in '[managers]\nm1 ansible_host=10.0.0.1\n\n[workers]\nw1' '; hosts\r\n[all]\r\nm1\r' 'm1 ansible_host=10.0.0.1'; do
    printf '%b\n' "$text" > hosts
    run nodes check hosts; exits 1; says 'Ansible inventory in INI format'; says 'nodes export'
    attempt plan --nodes hosts; says 'Ansible inventory in INI format'
done

put nodes.yml <<< 'nodes: {m1: manager'
run nodes check; exits 1; says 'correct the YAML'; lacks Ansible
