# An address without a port means the default of the driver: 24224 for fluentd, and 514 for syslog.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  logs: {image: "example/logs:1.4", ports: ["127.0.0.1:24224:24224", "127.0.0.1:514:514/udp"]}
  one: {image: "example/one:1.4", logging: {driver: fluentd, options: {fluentd-address: localhost}}}
  two: {image: "example/two:1.4", logging: {driver: syslog, options: {syslog-address: "udp://127.0.0.1"}}}
END
run check -v; says 'port-host-ip-ignored'; lacks 'remove the port'
sed -i 's/address: localhost/address: "localhost:24225"/' stack.yml
run check -v; says 'remove the port'
