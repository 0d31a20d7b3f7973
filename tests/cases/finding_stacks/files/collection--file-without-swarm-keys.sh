# A file without a key of Swarm counts among the files in `stacks`, if most of them have one.
. "$LIB/lib.sh"
put stacks/gateway.yml <<< 'services: {gateway: {image: "nginx:1.27", networks: [missing]}}'
put stacks/blog.yml <<< 'services: {blog: {image: "ghost:5.100", deploy: {mode: global, update_config: {delay: 5s}}}}'
commit
run check
exits 0
says 'skipped file stacks/gateway.yml'

put stacks/wiki.yml <<< 'services: {wiki: {image: "mediawiki:1.43", deploy: {update_config: {delay: 5s}}}}'
run check
says 'network .?missing'
lacks 'skipped file'
