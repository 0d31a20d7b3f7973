# `plan` does not promise that a task can run while it warns that nodes will reject it.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: nginx:1.29\n    volumes: ["d:/d"]\n' | put stack.yml
for format in human json markdown; do
    run plan --format $format; says 'Windows drive'; lacks 'task can run'
done
sed -i /volumes/d stack.yml
run plan; says 'task can run'
