# The stack file has the passwords of its source, so no more users may read it.
. "$LIB/lib.sh"
umask 022
echo 'services: {web: {image: "example/web:1.4"}}' | put compose.yml
for mode in 600 640 644; do
    chmod $mode compose.yml
    run convert --force -o stack.yml
    [ "$(stat -c %a stack.yml)" = $mode ] || fail "the mode $mode was not kept"
done
