# Only a volume that keeps its name keeps its options.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n    volumes: [files:/srv]\nvolumes: {files: {labels: {tier: slow}}}\n' > old.yml
sed s/slow/fast/ old.yml > stack.yml
run diff old.yml stack.yml -v; says 'existing volume keeps|keep its old options'
sed -i s/files/uploads/ stack.yml
run diff old.yml stack.yml -v; says uploads; lacks 'existing volume keeps|keep its old options'
