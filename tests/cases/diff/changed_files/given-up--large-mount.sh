# Git says which file has changed in a mount that is too large to compare file by file.
. "$LIB/lib.sh"
put stack.yml <<< 'services: {web: {image: "nginx:1.27", volumes: ["./site:/usr/share/nginx/html"]}}'
put deploy.sh <<< 'docker stack deploy -c stack.yml shop'
mkdir site
touch site/{0..2000}.txt
commit
echo new > site/7.txt
run diff --git HEAD
verdict '?'; says 'site/7.txt'
git add -A; hook site/7.txt; verdict '?'; says 'site/7.txt'
