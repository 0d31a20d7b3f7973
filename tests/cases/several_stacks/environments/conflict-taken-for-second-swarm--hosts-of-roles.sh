# A role runs on the hosts of the play that has it.
. "$LIB/lib.sh"
for name in wiki board; do
    put $name.yml <<END
services:
  $name: {image: "example/$name:1.4", ports: ["8080:80"], networks: [edge]}
networks:
  edge: {external: true}
END
    echo "- command: docker stack deploy -c /srv/$name.yml $name" | put roles/$name/tasks/main.yml
    printf -- '- hosts: %s_managers\n  roles: [%s]\n' $name $name >> site.yml
done
run check; exits 0; lacks 8080
sed -i 's/wiki_managers/board_managers[0]/' site.yml
run check; says 8080
