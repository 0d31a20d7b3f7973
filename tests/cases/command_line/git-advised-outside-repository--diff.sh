# Without a swarm, `diff` suggests `--git` only in a Git repository.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' | put stack.yml
attempt diff stack.yml; exits 2; says 'compare two files'; lacks '--git HEAD'
commit
attempt diff stack.yml; exits 2; says '--git HEAD'
