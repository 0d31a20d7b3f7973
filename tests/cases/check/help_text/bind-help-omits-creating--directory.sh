# Unlike Compose, Swarm does not create a missing directory, so an absolute path alone fails too. A file needs no such help.
. "$LIB/lib.sh"
echo 'services: {files: {image: "example/files:2.3", volumes: ["./uploads:/srv/uploads"]}}' > stack.yml
run check --show all stack.yml
says 'use an absolute path, and create the directory, because Swarm does not'

sed -i 's/uploads/files.db/g' stack.yml
run check --show all stack.yml
says 'use an absolute path'; lacks 'create the directory'
