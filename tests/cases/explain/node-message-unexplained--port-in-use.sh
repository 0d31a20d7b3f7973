# This wording of the Engine also means that another process of the node has the port.
. "$LIB/lib.sh"
run explain 'starting container failed: Error starting userland proxy: listen udp4 0.0.0.0:53: bind: address already in use'
exits 0; says 'process|program'; says port
says 'already in use: udp4'
