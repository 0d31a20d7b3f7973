# Docker gets only a generated copy. If another stack already leaves its volumes to the generator, this one may too.
. "$LIB/lib.sh"
stack() { printf 'services:\n  %s:\n    image: example/app:3.1\n    deploy: {mode: global}\n    %s\n' "$1" "$2" | put "stacks/$1.yml"; }
put deploy.sh <<'END'
python3 prepare.py
for source in stacks/*.yml; do
    docker stack deploy -c "ready/$(basename "$source")" "$(basename "$source" .yml)"
done
END
stack wiki 'init: true'
stack blog 'init: true'
commit

# Two mistakes in one change are no evidence for each other.
stack wiki 'volumes: ["pages:/srv/pages"]'
stack blog 'volumes: ["posts:/srv/posts"]'
hook stacks/wiki.yml stacks/blog.yml; exits 1; says 'error: volume'

stack blog 'init: true'
commit
stack blog 'volumes: ["posts:/srv/posts"]'
hook stacks/blog.yml; exits 0; says 'warning: volume .posts.'
run diff HEAD; exits 0; verdict not ✓

# Nothing shows that the generator declares networks.
stack blog 'networks: [edge]'
hook stacks/blog.yml; exits 1; says 'error: network .edge.'

# Nothing shows that this command deploys a copy of either file.
stack blog 'init: true'
printf 'python3 prepare.py\ndocker stack deploy -c ready/all.yml shop\n' > deploy.sh
commit
stack blog 'volumes: ["posts:/srv/posts"]'
hook stacks/blog.yml; exits 1; says 'error: volume .posts.'
