# The limit applies in every command once the name is known, and in none before.
. "$LIB/lib.sh"
name=customer-identity-and-access-portal
printf 'services:\n  %s:\n    image: example/portal:2.0\n' $name | put $name/stack.yml
commit
sed -i s/2.0/2.1/ $name/stack.yml
for command in check plan 'diff --git HEAD'; do
    run $command -c $name/stack.yml; exits 0
    run $command -c $name/stack.yml -s $name; exits 1
done

# Stacks in one directory are named after their files.
mv $name/stack.yml $name.stack.yml
cp $name.stack.yml other.stack.yml
run check $name.stack.yml; exits 0; says 'Not checked.*name'
