# The image of NATS starts the server, so its command can be just `--auth TOKEN`. Other programs take a method there.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
for command in '--auth s3cr3tT0k' '--auth=quietheron' '[--auth, quietheron]'; do
    printf 'services:\n  bus:\n    image: nats:2.11\n' | put stack.yml
    commit
    echo "    command: $command" >> stack.yml
    run check; says secret-in-command; lacks 's3cr3tT0k|quietheron'
    run diff HEAD; says 'bus will restart'; lacks 's3cr3tT0k|quietheron'
    commit
done
echo 'services: {ide: {image: "example/ide:1.4", command: --auth oauth2}}' | put stack.yml
run check; lacks secret-in-command
