# With `-c <(…)`, Docker looks for relative paths in /dev/fd. With `-c -`, they start in the command's directory.
. "$LIB/joined.sh"
echo LEVEL=info > web.env
echo '    env_file: web.env' >> stack.yml
only_error stack.yml 6 '`web.env` in `/dev/fd`'

sed -i '$d' stack.yml
printf '    configs: [settings]\nconfigs:\n  settings: {file: ./web.env}\n' >> stack.yml
only_error stack.yml 8 '`./web.env` in `/dev/fd`'

for command in 'cat common.yml stack.yml | docker stack deploy -c - shop' \
    'docker stack deploy -c <(cat common.yml stack.yml | docker stack config -c -) shop'; do
    deploys_with "$command"
    run check --format json; checked stack.yml; holds 'not errors'
done
