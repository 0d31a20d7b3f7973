# The virtual IP address of a service drops idle connections, but the same message has other causes too.
. "$LIB/lib.sh"
run explain 'could not receive data from server: Connection reset by peer'
says 'idle for 15 minutes'; says 'during an update'; says tcp_keepalive_time; says idle-connections-cut
