# The effect of editing the program is unknown. A secret stays an error behind it.
. "$LIB/lib.sh"
printf 'services:\n  wiki:\n    image: example/wiki:3.1\n    volumes: ["pages:/srv/pages"]\n' | put wiki.yml
echo 'print(1)' | put expand.py
printf 'discover = false\nstacks = [{ name = "wiki", files = ["wiki.yml"], rewritten-by = "expand.py" }]\n' > swarm-plan.toml
commit
run check; exits 0; says 'warning: volume'
run plan; exits 0
echo 'print(2)' > expand.py; git add -A
hook expand.py; exits 0; verdict '?'; says 'expand.py was not checked'
echo '    environment: {MAIL_PASSWORD: k7Vq9tLm2Xw4}' >> wiki.yml
run check; exits 1; says secret-in-environment
