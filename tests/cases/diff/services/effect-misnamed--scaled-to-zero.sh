# A service without replicas is down, although nothing restarts.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1", deploy: {replicas: 3}}}' | put stack.yml
commit
sed -i 's/replicas: 3/replicas: 2/' stack.yml
run diff HEAD; verdict ✓; says 'will scale from 3 to 2'; lacks 'stop|restart'
sed -i 's/replicas: 2/replicas: 0/; s/web:1/web:2/' stack.yml
run diff HEAD; says 'web will stop.*3 → 0'
