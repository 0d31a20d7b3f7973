# One byte of Windows-1252 does not make an inventory the file of another tool.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n' > stack.yml
printf '# B\xfcro\nnodes:\n  m1: {role: manager, memory: 1GiB}\n' > nodes.yml
attempt plan; exits 2; says 'nodes.yml.*UTF-8'
printf '# B\xfcro\nall:\n  hosts: {m1: }\n' > nodes.yml
run plan; exits 0
