# Stacks of one name are told apart by their environment, their file or their command. The former words select them too.
. "$LIB/lib.sh"
for file in one/stack.yml two/stack.yml stack.staging.yml; do
    echo 'services: {web: {image: "example/web:1.0", portz: []}}' | put $file
    echo "docker stack deploy -c $file shop" >> deploy.sh
done
run check; says 'Docker will reject shop \(one/stack.yml\), shop \(staging\) and shop \(two/stack.yml\)'
for word in 'shop (one/stack.yml)' 'shop (one)' one; do
    run check "$word" --format json; holds '[it["files"] for it in report["stacks"]] == [["one/stack.yml"]]'
done
