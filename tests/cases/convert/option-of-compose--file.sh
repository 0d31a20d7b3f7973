# `-f` and `--file` name the files, in their order, as in Compose.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0"}, api: {image: "example/api:1.0"}}' > base.yml
echo 'services: {web: {image: "example/web:2.0"}}' > prod.yml
attempt convert base.yml -f prod.yml; exits 2
run convert -f base.yml --file prod.yml; exits 0
grep -q web:2.0 stack.yml
grep -q api:1.0 stack.yml
