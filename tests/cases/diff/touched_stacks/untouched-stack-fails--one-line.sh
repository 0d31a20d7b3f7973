# The stacks that the change does not touch share one line, which names `--changed`. One that Docker rejects also gets its reason.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n' | tee blog.yml gpu.yml > vault.yml
echo '    deploy: {placement: {constraints: [node.labels.gpu == yes]}}' >> gpu.yml
printf '    secrets: [key]\nsecrets:\n  key: {file: ./key.txt}\n' >> vault.yml
for name in blog gpu vault; do echo "docker stack deploy -c $name.yml $name"; done > deploy.sh
printf 'nodes:\n  m1: {role: manager}\n' > nodes.yml
commit
sed -i 's/1.4/1.5/' blog.yml
for format in human markdown; do
    run diff --git HEAD --format $format; exits 1; says 'web:1.4 → 1.5'; lacks "$PWD"
    says 'Existing error: [^(]*key.txt[^(]*\(vault.yml:6\)'
    for name in gpu vault; do
        [ "$(grep -v "$name.yml:" <<< "$out" | grep -c $name)" = 1 ] || fail "$name does not take one line"
        says "unchanged stacks [^.]*$name[^.]* cannot be deployed.*--changed"
    done
done
run diff --git HEAD --changed; exits 0
run diff --git HEAD --show all; says constraint-unsatisfiable
run diff --git HEAD gpu; exits 1; says constraint-unsatisfiable; says '--changed'
run diff --git HEAD blog; exits 0; lacks 'gpu'
commit
for format in human markdown; do run diff --git HEAD --format $format; exits 1; says 'gpu=yes'; says 'key.txt'; done
