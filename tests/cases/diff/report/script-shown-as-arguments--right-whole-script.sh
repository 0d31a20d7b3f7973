# A script is masked too if it is new or short, and an edit of only its password is not lost. --show-secrets shows it.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
printf 'services:\n  job:\n    image: example/tools:3.1\n' > stack.yml
commit
printf '    command: [sh, -c, "prepare\\nset token apricot"]\n' >> stack.yml
printf '    healthcheck: {retries: 2, test: "probe\\nset token apricot"}\n' >> stack.yml
run diff HEAD; says prepare; says probe; lacks apricot
commit
sed -i 's/apricot/bilberry/; s/prepare/migrate/' stack.yml
run diff HEAD -v; says migrate; says 'test: set token \*\*\* \(what changed is hidden'; lacks 'apricot|bilberry'
run diff HEAD --show-secrets; says bilberry
