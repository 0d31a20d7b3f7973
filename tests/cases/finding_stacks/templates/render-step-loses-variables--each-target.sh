# Two targets render the same file, each with its own variables. `envsubst` leaves a variable with a default to Docker.
. "$LIB/lib.sh"
put stack.yml <<< 'services: {web: {image: "example/web:${TAG}", hostname: "${HOST:-plain}"}}'
for name in blue green; do
    printf 'TAG=%s-1\nHOST=rendered\n' $name > $name.env
    printf '%s:\n\tset -a; . ./%s.env; envsubst < stack.yml > out.yml\n\tdocker stack deploy -c out.yml %s\n' $name $name $name >> Makefile
done
commit
run config blue; says 'web:blue-1'; lacks rendered
run config green; says 'web:green-1'
