# Files, directories and revisions can be mixed. The work tree has no part in two revisions.
. "$LIB/hooks.sh"
shop
commit; git tag v1
sed -i s/1.4/1.5/ stack.yml; commit; git tag v2
for it in v1 v2; do mkdir "../$it" "copy-$it"; git archive $it | tar -xC "../$it"; cp "../$it"/* "copy-$it"; done
run diff copy-v1 copy-v2; exits 0; verdict ✓; says '1\.4 → 1\.5'
rm -r copy-v?

# A range that ends at the checked-out commit includes the edits since.
sed -i s/1.5/1.6/ stack.yml
run diff v1..v2; says '1\.4 → 1\.6'
run diff v1 v2; says '1\.4 → 1\.5'

git rm -qf stack.yml
echo 'nodes: [' > nodes.yml
commit
for sides in 'v1 v2' v1..v2 v1...v2 'v1..v2 shop' 'v1 v2 -s shop' '../v1 ../v2' 'v1 ../v2' '../v1 v2' \
    '../v1 ../v2/stack.yml' '../v1/stack.yml ../v2' '../v1/stack.yml v2' 'v1 ../v2/stack.yml'; do
    read -ra words <<< "$sides"
    run diff "${words[@]}"; exits 0; verdict ✓; says 'web will restart.*1\.4 → 1\.5'
done
