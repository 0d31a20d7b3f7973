# A Linux node will reject each task that has a drive in a mount.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n' > old.yml
{ cat old.yml; echo '    volumes: ["d:/d"]'; } > stack.yml
run check stack.yml; says 'will reject each task'; lacks anonymous-volume
echo 'volumes: {d: {}}' >> stack.yml
run diff old.yml stack.yml; exits 1; says 'Windows drive'; verdict ✗
run plan stack.yml; exits 1; says 'Windows drive'
