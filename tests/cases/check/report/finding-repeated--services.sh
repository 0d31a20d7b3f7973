# Three new services have the same finding. It is printed once, with each name and line.
. "$LIB/lib.sh"
printf 'services:\n  web: {image: "example/web:1"}\n' > stack.yml
commit
for name in a b c; do
    echo "  $name: {image: 'example/$name:1', ports: ['80'], deploy: {restart_policy: {max_attempts: 3}}}" >> stack.yml
done
run diff HEAD; once restart-max-attempts; says 'task of .a. again'; says 'stack.yml:3:.*also: stack.yml:4 \(b\) stack.yml:5 \(c\)'
