# The excerpt of the settings hides a token in a comment.
. "$LIB/lib.sh"

token=ghp_$(printf 'Xq7Lm2Vw9RtK%.0s' 1 2 3)
echo 'services: {web: {image: "example/web:1.4"}}' > stack.yml
printf '[plan]\nmin-available = { nosuch = 1 } # %s\n' "$token" > swarm-plan.toml
commit

run check
says 'nosuch'; lacks 'Xq7Lm2Vw9'
