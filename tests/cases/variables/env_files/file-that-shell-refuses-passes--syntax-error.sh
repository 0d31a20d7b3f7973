# Bash refuses each of these scripts, so the change gets no tick.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0"}}' > stack.yml
printf '#!/bin/bash\n. ./lib.sh\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
echo 'greet() { echo hello; }' | tee lib.sh > unrelated.sh
commit
for edit in 'deploy.sh:if [ -f ready ]; then' 'deploy.sh:echo "starting' 'lib.sh:wait_for() {'; do
    sed -i "1a ${edit#*:}" "${edit%%:*}"
    run diff HEAD; verdict not ✓; says "${edit%%:*}. has a syntax error in line 2"
    git checkout -q .
done
echo 'fi' >> unrelated.sh
run diff HEAD; says '^✓'
