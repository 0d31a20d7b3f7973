# The files of a large mount are not compared, and the report says so.
. "$LIB/lib.sh"
put stack.yml <<< 'services: {web: {image: "nginx:1.27", volumes: ["./site:/usr/share/nginx/html"]}}'
put deploy.sh <<< 'docker stack deploy -c stack.yml shop'
mkdir site
touch site/{0..2000}.txt
commit
echo new > site/7.txt
run diff --git HEAD
says 'Not checked:.*site'
