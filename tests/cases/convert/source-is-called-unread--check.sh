# After a conversion, `check` says nothing about the Compose file.
. "$LIB/lib.sh"
put compose.yml <<< 'services: {web: {image: "example/web:1.4", container_name: shop-web}}'
run convert; exits 0
run check; verdict ✓; says 'stack.yml'; lacks 'compose.yml'
