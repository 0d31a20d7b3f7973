# A misspelled key at the wrong level needs both changes, and a Kubernetes file with several documents is one error.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n    deploy:\n      enviroment: [A=1]\n' > stack.yml
run check stack.yml; exits 1; says 'replace .enviroment. with .environment., and move it out of .deploy'

printf 'apiVersion: v1\nkind: Service\nmetadata: {name: web}\n---\napiVersion: apps/v1\nkind: Deployment\n' > stack.yml
run check stack.yml --format json; exits 1; holds 'len(errors) == 1'; says 'a file for Kubernetes'
