# A tool replaces the start of these paths. They are errors only if a command gives the file to Docker.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web: {image: "example.org/web:1.4", configs: [site], secrets: [key]}
configs:
  site: {file: "@/conf/site.conf"}
secrets:
  key: {file: "~~/key.txt"}
END
commit
run check; exits 0
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
run check; exits 1
