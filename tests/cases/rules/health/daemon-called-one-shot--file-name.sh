# The name of the file says what the daemon is about, and not that it ends.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
for command in 'node dist/account-migration.js' 'python tenant_migration.py' 'bus consume migrations'; do
    echo "services: {mover: {image: 'example/app:1.0', command: $command}}" > stack.yml
    run check; verdict ✓; lacks one-shot
done
