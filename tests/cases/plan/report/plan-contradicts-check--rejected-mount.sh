# `plan` does not promise that a task can run while it warns that nodes will reject it.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: nginx:1.29\n    volumes: ["d:/d"]\n' | put stack.yml
for format in human json markdown; do
    run plan --format $format; says 'Windows drive'; lacks 'task can run|can be updated'
done
sed -i /volumes/d stack.yml
run plan; says 'can be updated'
run plan --format json; says 'task can run'
