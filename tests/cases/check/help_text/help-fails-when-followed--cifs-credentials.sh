# Docker does not read a file of credentials (docker/cli#2802), so no help suggests one.
. "$LIB/lib.sh"
share() { printf 'services: {web: {image: "example/web:1.0", volumes: ["share:/srv"]}}\nvolumes: {share: {driver_opts: {%s}}}\n' "$1" > stack.yml; }
share 'type: cifs, device: //nas/share, o: "username=shop,password=Zq7-wV93kTmX"'
run check; says 'mount the share on each node'
share 'type: cifs, device: //nas/share, o: credentials=/root/.nas'
run check; exits 1; says 'mount.cifs'
share 'type: cifs, device: //nas/share, o: "username=shop,password=${PASSWORD}"'
run check; exits 0
share 'type: none, device: /mnt/share, o: bind'
run check; exits 0
