# An env file that git-crypt has locked cannot be read, but it was found.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
printf 'services:\n  web:\n    image: example/web:1.4\n    env_file: [web.env]\n' | put stack.yml
echo '*.env filter=git-crypt diff=git-crypt' | put .gitattributes
printf '\0GITCRYPT\0abcdefghijklmnop' > web.env
commit
run check; exits 0
says 'web\.env \(git-crypt has locked it'; lacks 'not found'
run check -v
says 'git-crypt unlock'; lacks 'missing file'
