# `-v` names a retired file as skipped. An archive of mail is not retired.
. "$LIB/lib.sh"
echo 'services: {db: {image: "example/db:1.0"}}' | put stacks/db/stack.yml
broken() { echo 'services: {web: {image: "example/web:1.0", portz: [], deploy: {mode: global}}}' | put "$1"; }
for file in stacks-archive/web/stack.yml _old/stack.yml retired-2023/stack.yml stacks/db/stack.old.yml; do
    broken $file
    run check; exits 0; lacks "$file"
    run check -v; says "skipped file $file"; says 'suggests a retired stack'
    run check $file; exits 1
    rm $file
done
broken mail-archive/stack.yml
run check; exits 1
