# A file that loses its last sign of Swarm is still compared. Its next change is not, and says so.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n    deploy: {labels: [team=a]}\n' | tee shop.yml > blog.yml
commit
sed -i /deploy/d blog.yml
run diff HEAD; says team; lacks 'was not checked|skipped'
commit
sed -i s/1.4/1.5/ blog.yml
run diff HEAD; verdict '?'; says '^blog.yml \(if you deploy this file\)'
