# The old owner of a port goes first, new members start together, and a guessed name is not deployed to.
. "$LIB/lib.sh"
echo 'services: {a: {image: "a:1"}, b: {image: "b:1", ports: ["80:80"], depends_on: [a]}}' > stack.yml
commit
echo 'services: {a: {image: "a:1", ports: ["80:80"]}, b: {image: "b:1", depends_on: [a]}, zk1: &z {image: "zookeeper:3.9"}, zk2: *z}' > stack.yml
run diff main --show steps; says 'only zk1,zk2 .*only b .*STACK:\?.*only a '
