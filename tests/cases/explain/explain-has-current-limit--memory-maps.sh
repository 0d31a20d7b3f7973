# Elastic's manual asks for more memory maps than the minimum in the message.
. "$LIB/lib.sh"
run explain 'max virtual memory areas vm.max_map_count [65530] is too low, increase to at least [262144]'
says 'vm\.max_map_count=1048576'
