# The text of a Compose file that Git ignores moves only into a stack file that Git ignores too.
. "$LIB/convert.sh"
echo 'services: {api: {image: "example/api:1.0"}}' > compose.yml
printf '# The quarry.\nservices: {api: {environment: {PASSWORD: Zt8-quarry-41mW}}}\n' > compose.override.yml
echo compose.override.yml > .gitignore
commit
converts 1; says 'Git ignores this override'; has_no quarry
rm stack.yml
echo 'include: [compose.override.yml]' > outer.yml
refuses 'Git ignores compose\.override\.yml' outer.yml
echo stack.yml >> .gitignore
converts 0; has Zt8-quarry-41mW
