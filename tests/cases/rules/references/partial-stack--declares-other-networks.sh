# A file that declares its other networks has probably forgotten this one, even if another file has it.
. "$LIB/lib.sh"
printf 'services: {db: {image: "example/db:1", networks: [back]}}\nnetworks: {back: {}}\n' | put stack.base.yml
put stack.yml <<< 'services: {web: {image: "example/web:1.4", networks: [back]}}'
commit
run check; lacks undefined-network; says 'Not checked:.*stack\.yml'
echo 'networks: {front: {}}' >> stack.yml
run check; exits 0; says undefined-network
