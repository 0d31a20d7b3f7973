# A password that is piped has no option either, and socat's address with a proxy has no password.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  shell: {image: "example/shell:1.4", command: [sh, -c, "echo dora:Lm8vQx35tBzk | chpasswd"]}
  relay: {image: "alpine/socat:1.8.0.1", command: "tcp-listen:7000,fork socks5-connect:gateway:1080:catalog:7000"}
END
run check --format json
holds '[it["message"].split(" contains")[0] for it in findings if it["rule"] == "secret-in-command"] == ["the command"]'
