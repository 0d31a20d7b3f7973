# Nothing deploys the file, and a mistake takes away its resemblance to a stack. It is still checked.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n    deploy: {mode: global, placement: {constraints: [node.role == worker]}}\n' > web.yml
commit
run check; exits 0
sed -i s/services/servces/ web.yml; git add -A
hook web.yml; exits 1; says servces
run check --new; exits 1; says servces
run diff HEAD; exits 1; lacks 'stack rm'
