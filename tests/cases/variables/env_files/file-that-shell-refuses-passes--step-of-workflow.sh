# The step loses its `fi`.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0"}}' > stack.yml
put .github/workflows/deploy.yml <<'END'
on: push
jobs:
  deploy:
    steps:
      - run: |
          if [ -n "${{ github.sha }}" ]; then
            docker stack deploy -c stack.yml shop
          fi
END
commit
sed -i '$d' .github/workflows/deploy.yml
run diff HEAD; verdict not ✓; says 'deploy.yml. has a syntax error in line 6'
