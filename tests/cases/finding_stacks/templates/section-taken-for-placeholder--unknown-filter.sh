# An unknown program may fill in `__TAG__`, but `APP__DATABASE__HOST` is the name of a setting.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:__TAG__\n    environment: [APP__DATABASE__HOST=a]\n' > stack.yml
echo 'cat stack.yml | render | docker stack deploy -c - shop' > deploy.sh
commit
sed -i s/=a/=b/ stack.yml
run diff HEAD; says 'APP__DATABASE__HOST=a → b'
