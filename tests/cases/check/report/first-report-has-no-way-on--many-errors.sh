# A report with many errors offers to leave the old ones for later, and that command passes.
. "$LIB/lib.sh"
{
    echo 'services:'
    for name in a b c; do echo "  $name: {image: 'example/$name:1.0', environment: {DB_PASSWORD: Kx9-vTq27Lm$name}}"; done
} | put stack.yml
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
run check --new; exits 1; lacks 'check --new'
commit
run check; exits 1; says 'swarm-plan check --new. to see only problems added'
run check --new; exits 0
run check -c stack.yml shop; exits 1; lacks 'check --new'
