# A token of a provider is named, also behind chosen secrets of 16 or more characters.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'services: {web: {image: "example/web:1.4"}}' > stack.yml
commit
{
    echo services:
    for name in a b c d e f g h i j k; do echo "  $name: {image: 'example/$name:1.4', environment: {JWT_SECRET: supersecretjwtkey123}}"; done
    echo "  z: {image: 'example/z:1.4', environment: {SLACK_BOT_TOKEN: xoxb-2841937465012-4928374650123-Qm7vTn5RwYb7LmXc2HdJ9sPf}}"
} > stack.yml
run check; says SLACK_BOT_TOKEN
