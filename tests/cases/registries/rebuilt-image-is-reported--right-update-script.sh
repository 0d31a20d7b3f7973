# A third script forces the update, so the rebuilt image does arrive.
. "$LIB/lib.sh"
echo 'services: {web: {image: "shop:latest"}}' > stack.yml
echo 'FROM nginx:1.29' > Dockerfile
echo 'docker build -t shop:latest .' > build.sh
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'docker service update --force --image shop:latest shop_web' > update.sh
commit
run check --fail-on warning; exits 0; lacks 'keep the old image'
