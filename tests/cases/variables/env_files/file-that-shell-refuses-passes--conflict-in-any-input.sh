# Each input is named with its line, and none of its values is shown.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web: {image: "example/web:1.0", env_file: web.env, configs: [limits]}
configs: {limits: {file: limits.txt}}
END
echo 'set -a; . ./live.env; docker stack deploy -c stack.yml shop' > deploy.sh
echo SIZE=1 | tee web.env live.env > limits.txt
commit
for file in deploy.sh live.env limits.txt web.env; do
    printf '%s\n' '<<<<<<< HEAD' PASSWORD=Harbor17x ======= PASSWORD=Harbor18x '>>>>>>> release' >> $file
    git add -A
    run check; exits 1; says "$file:2|line 2 of .$file"; lacks Harbor1
    hook $file; exits 1
    run diff HEAD; verdict not ✓
    git reset -q --hard
done
