# A workflow replaces a mark that looks like one of its own expressions. That repairs no other line.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1", labels: ["host={{DOMAIN}}"], networks: [nowhere]}}' > stack.yml
put .github/workflows/deploy.yml <<'END'
on: push
jobs:
  deploy:
    runs-on: self-hosted
    steps:
      - run: sed -i "s/{{DOMAIN}}/$DOMAIN/" stack.yml
      - run: docker stack deploy -c stack.yml shop
END
commit
run check; exits 1; says 'error: network `nowhere`'
