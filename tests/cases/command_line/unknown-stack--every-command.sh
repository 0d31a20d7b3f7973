# A word that names no stack gets the names that would work.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
printf 'services:\n  web:\n    image: example/web:1.4\n' > stack.yml
commit
for command in check 'check -s' plan ports config diff 'diff main'; do
    read -ra words <<< "$command"
    attempt "${words[@]}" shpo; exits 2; says 'did you mean .shop'
    attempt "${words[@]}" blog; exits 2; says 'the repository has .shop'
done
attempt check main; exits 2; says 'swarm-plan check --new=main'
attempt check missing.yml; exits 2; says 'cannot read missing.yml'
mkdir src; cd src || exit
attempt check shop; exits 2; says 'run .cd \.\.. first'
