# The change edits the very port that two stacks have always published, so the warning about it belongs in the report.
. "$LIB/lib.sh"
echo 'docker stack deploy -c north.yml north' > north.sh
echo 'docker stack deploy -c south.yml south' > south.sh
printf 'services:\n  gate:\n    image: example/gate:2.9\n    ports: ["7000:7000"]\n    networks: [edge]\nnetworks:\n  edge: {external: true}\n' > north.yml
sed s/gate/door/ north.yml > south.yml
commit
sed -i 's/"7000:7000"/"7000:7100"/' south.yml
run diff HEAD; says 'port 7000/tcp is also published'
