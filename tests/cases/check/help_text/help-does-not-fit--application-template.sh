# A template that the application fills in needs escaping, and the escaped form is accepted.
. "$LIB/lib.sh"
stack() { printf 'services:\n  web:\n    image: example/web:1.4\n    environment:\n      FORMAT: %s\n' "'$1'" > stack.yml; }
stack '{{.Message}}'
run check stack.yml; exits 1; says 'write each .\{\{. as .\{\{"\{\{"\}\}'; lacks 'Task\.Slot'
stack '{{"{{"}}.Message}}'
run check stack.yml; exits 0
stack '{{.Node.Name}}'
run check stack.yml; exits 1; says 'Node\.Hostname'; lacks 'write each'
