# Two Compose projects that a command might deploy each have a service `web`. The verdict counts both rows.
. "$LIB/lib.sh"
echo 'render | docker stack deploy -c - shop' > deploy.sh
for name in blog wiki; do
    printf 'services:\n  web:\n    image: example/%s:1.4\n    restart: always\n' $name | put $name/docker-compose.yml
done
commit
sed -i s/1.4/1.5/ blog/docker-compose.yml wiki/docker-compose.yml
run diff HEAD; says '2 services would restart'
