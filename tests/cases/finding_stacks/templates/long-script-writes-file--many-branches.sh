# A long script without a deploy is not followed with every combination of values, but its last command still counts.
. "$LIB/lib.sh"
put stack.yml <<'END'
services: {web: {image: "example/web:1", configs: [site]}}
configs: {site: {file: ./site.conf}}
END
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
for number in $(seq 200); do
    echo "if [ -f /etc/$number ]; then DIR_$((number % 8))=a$number; fi; cp \$DIR_$((number % 8)) /srv"
done > prepare.sh
commit
run check; exits 1; says site.conf
echo 'render > site.conf' >> prepare.sh
run check; exits 0
