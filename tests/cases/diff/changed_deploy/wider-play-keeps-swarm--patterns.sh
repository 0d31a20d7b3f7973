# The destination stays if a play gains or loses hosts, but its task still selects the same ones.
. "$LIB/lib.sh"
echo 'services: {notes: {image: "example/notes:1.4"}}' > stack.yml
# play HOSTS CONDITION
play() { printf -- '- hosts: %s\n  tasks:\n    - command: docker stack deploy -c stack.yml notes\n      %s\n' "$1" "$2" > site.yml; }
# edit HOSTS CONDITION HOSTS CONDITION
edit() { play "$1" "$2"; commit; play "$3" "$4"; run diff HEAD; }
stays() { edit "$@"; verdict ✓; }
moves() { edit "$@"; says 'deploy-destination-changed'; }
once='run_once: true'
first="when: inventory_hostname == groups['managers'][0]"

stays managers "$once" managers:workers "$once"
stays 'workers, managers' "$first" managers "$first"
stays managers "$first" all "$first"
stays nodes "$first" cluster "$first"
stays 'managers[0]' "$once" cluster 'when: [is_ready, inventory_hostname == groups.managers | first]'
stays managers "$once" cluster "when: \"'managers' in group_names\""

moves staging 'become: true' staging,live 'become: true'
moves staging "$once" live,staging "$once"
moves 'managers:&staging' "$first" 'managers:&live' "$first"
moves managers "$once" 'managers:!alder' "$once"
moves staging,workers "$once" live,workers "$once"
moves 'managers:&staging' "$once" 'managers:&live' "$once"
moves staging "when: \"'managers' in group_names\"" live "when: \"'managers' in group_names\""
moves staging "when: inventory_hostname == groups['staging'][0]" live "when: inventory_hostname == groups['live'][0]"
moves managers "$once" others "when: \"'managers' not in group_names\""
