# The findings of `diff` name the real token too.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'services: {web: {image: "example/web:1.4"}}' > stack.yml
commit
{
    echo services:
    for name in a b c d e f g h i j k; do echo "  $name: {image: 'example/$name:1.4', environment: {ADMIN_PASSWORD: admin123}}"; done
    echo "  z: {image: 'example/z:1.4', environment: {SLACK_BOT_TOKEN: xoxb-2841937465012-4928374650123-Qm7vTn5RwYb7LmXc2HdJ9sPf}}"
} > stack.yml
run diff HEAD; says 'error: .SLACK_BOT_TOKEN|also:.*\(z\)'
