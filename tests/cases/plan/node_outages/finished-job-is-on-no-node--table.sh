# A job has ended by the time that its node fails, so the table doesn't leave it on that node.
. "$LIB/lib.sh"
printf 'nodes:\n  m1: {role: manager}\n  w1: {}\n' > nodes.yml
put stack.yml <<'END'
services:
  web: {image: example/web:1.4, deploy: {placement: {constraints: [node.hostname == m1]}}}
  migrate: {image: example/web:1.4, deploy: {mode: replicated-job, placement: {constraints: [node.hostname == w1]}}}
END
run plan -c stack.yml -s shop --down w1 -v; exits 0
says 'shop_migrate 1/1 1/1 none \(finished\)'; says 'shop_web 1/1 1/1 m1'
