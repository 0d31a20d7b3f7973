# Each of many stacks shows its edit, and `-v` lists all added findings. The worst finding comes first.
. "$LIB/lib.sh"
for name in a b c d e f; do
    printf 'services:\n  web:\n    image: example/%s:1\n' $name > $name.yml
    echo "docker stack deploy -c $name.yml $name" >> deploy.sh
done
commit
sed -i 's/:1$/:2/' ./*.yml
echo '    environment:' >> e.yml
for number in $(seq 12); do echo "      - NAME_$number=\"x\"" >> e.yml; done
echo '    working_dir: srv' >> f.yml
for format in human markdown; do
    run diff HEAD --format $format; exits 1; says 'working-dir-relative.*quotes-in-value'; lacks '✓|<details'
    for name in a b c d e f; do once "example/$name:1 → 2"; done
    run diff HEAD --format $format -v
    for number in $(seq 12); do says "value of .NAME_$number[^0-9]"; done
done
