# A new UDP port doesn't touch the old clash of the TCP port with that number.
. "$LIB/lib.sh"
echo 'docker stack deploy -c north.yml north' > north.sh
echo 'docker stack deploy -c south.yml south' > south.sh
printf 'services:\n  gate:\n    image: example/gate:2.9\n    ports: ["7000:7000"]\n    networks: [edge]\nnetworks:\n  edge: {external: true}\n' > north.yml
sed s/gate/door/ north.yml > south.yml; commit
sed -i 's|"7000:7000"|&, "7000:7000/udp"|' south.yml
run diff HEAD; says 'door will restart'; lacks 'port 7000/tcp'
