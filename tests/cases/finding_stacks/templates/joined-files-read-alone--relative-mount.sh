# With `-c <(…)`, Docker sends `/dev/fd/site` as the source, so no task starts.
. "$LIB/joined.sh"
echo '    volumes: ["./site:/srv/site"]' >> stack.yml
echo '<p>Shop</p>' | put site/index.html
run check
verdict not ✓
says /dev/fd
