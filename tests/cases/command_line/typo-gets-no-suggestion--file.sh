# A mistyped file or directory gets the similar name, in every command.
. "$LIB/lib.sh"
put stack.yml <<< 'services: {web: {image: "example/web:1.4"}}'
put stacks/blog.yml < stack.yml
put nodes.yml <<< 'nodes: {m1: manager}'
put prod.env <<< 'TAG=1'
commit

suggests() { attempt "${@:2}"; exits 2; says "did you mean .$1.\\?"; }
suggests stack.yml check stak.yml
suggests stack.yml check stack.yaml
suggests stack.yml plan -c stak.yml shop
suggests stack.yml diff stak.yml stack.yml
suggests stack.yml convert stak.yml -o new.yml
suggests stacks/blog.yml check stacks/blgo.yml
suggests stacks/blog.yml check stcks/blog.yml
suggests nodes.yml check --nodes node.yml
suggests prod.env check --env-file prd.env
