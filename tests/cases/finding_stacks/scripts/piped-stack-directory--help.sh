# The help for a missing file names the directory of the command, because that is where the paths of a piped stack start.
. "$LIB/lib.sh"
put ops/stacks/web.yml <<'END'
services:
  web:
    image: example/web:1.4
    env_file: site.env
END
echo REGION=north > ops/stacks/site.env
echo 'docker stack deploy -c - shop < ops/stacks/web.yml' > deploy.sh
commit
attempt check; exits 1; says 'relative to the root of the repository'; lacks 'first stack file'

echo 'cd ops && docker stack deploy -c - shop < stacks/web.yml' > deploy.sh
attempt check; exits 1; says 'relative to .ops.'; lacks 'first stack file'

echo 'docker stack deploy -c ops/stacks/web.yml shop' > deploy.sh
rm ops/stacks/site.env
attempt check; exits 1; says 'first stack file'
