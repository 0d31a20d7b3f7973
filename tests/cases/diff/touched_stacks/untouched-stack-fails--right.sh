# A change to a constraint or to a secret's file touches the stack, so `--changed` is no way out.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n' | tee gpu.yml > vault.yml
echo '    deploy: {placement: {constraints: [node.labels.gpu == nvidia]}}' >> gpu.yml
printf '    secrets: [key]\nsecrets:\n  key: {file: ./key.txt}\n' >> vault.yml; echo text > key.txt
for name in gpu vault; do echo "docker stack deploy -c $name.yml $name"; done > deploy.sh
printf 'nodes:\n  m1: {role: manager, labels: {gpu: nvidia}}\n' > nodes.yml
commit
rm key.txt; sed -i 's/nvidia/amd/' gpu.yml
run diff --git HEAD; exits 1; lacks 'unchanged|--changed'; says 'update that cannot finish'; says 'error: secret file'
