# A few findings are listed with their places. Many have the same layout, and the rest are counted.
. "$LIB/lib.sh"
add() {
    printf 'services:\n  web:\n    image: example/web:1.4\n    %s\n' "$2" | put "$1.yml"
    echo "docker stack deploy -c $1.yml $1" >> deploy.sh
}
add quiet 'container_name: web'
for number in 1 2 3 4 5; do add "app$number" 'privileged: true'; done
run check; says 'warning: Swarm ignores `privileged` --> app1.yml:4:5 .*also: .*app5.yml:4'; lacks ' more '
for number in 6 7 8 9; do
    { echo services:; printf '  %s: {image: "example/web:1.4", privileged: true}\n' a b c d e; } | put "app$number.yml"
    echo "docker stack deploy -c app$number.yml app$number" >> deploy.sh
done
run check; says 'also: .*and 20 more'; lacks quiet
run check --show stacks; says quiet
