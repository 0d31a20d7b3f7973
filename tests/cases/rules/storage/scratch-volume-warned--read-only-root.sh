# A read-only root needs volumes for files that are no data, and `/tmp` has none under any name.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web: {image: "example/web:1.4", read_only: true, volumes: [/opt/web/work, "scratch:/tmp", "scratch:/app/node_modules"]}
volumes: {scratch: {}}
END
commit
run check; lacks anonymous-volume
sed -i s/scratch/temporary/g stack.yml
run diff HEAD; lacks data-left-behind
says 'web will restart'
