# Nothing deploys the JSON of `specs`, so it has no file of a secret in a pipe or a CI log either, unless the user asks for it.
. "$LIB/lib.sh"
echo key.txt > .gitignore
printf Uc2nJv8GdSx6Fy4A > key.txt
put stack.yml <<'YAML'
services:
  api: {image: "example/app:1.4", secrets: [key]}
secrets:
  key: {file: ./key.txt}
YAML
commit
run specs -c stack.yml shop
exits 0; says shop_key
lacks "$(base64 < key.txt | tr -d =)"
