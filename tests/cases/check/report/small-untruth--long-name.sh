# The characters of this name are fine. With `shop_`, it has 65 of them.
. "$LIB/lib.sh"
name=$(printf 'a%.0s' $(seq 60))
echo 'listen 80;' > web.conf
put stack.yml <<END
services:
  web: {image: "example/web:1.0", configs: [$name]}
configs:
  $name: {file: web.conf}
END
run check --stack shop -c stack.yml; exits 1; says 'too long'
