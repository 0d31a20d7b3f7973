# A volume keeps its directory when only its options change. That is the warning, and no data is left behind.
. "$LIB/lib.sh"
put stack.yml <<'END'
services: {web: {image: "example/web:1", volumes: ["data:/data"]}}
volumes: {data: {driver_opts: {type: none, o: bind, device: /mnt/old}}}
END
commit
sed -i s,/mnt/old,/mnt/new, stack.yml
run diff HEAD; verdict '!'; says 'warning: nodes .* keep its old options --> stack.yml'; says '/mnt/old → /mnt/new'; says volume-options-frozen; lacks 'without its data'
