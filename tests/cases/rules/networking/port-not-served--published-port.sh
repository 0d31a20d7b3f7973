# The route and the call use the published port, but Grafana listens on 3000 unless a variable moves it.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  board:
    image: grafana/grafana:12.1.0
    environment: {}
    ports: ["3001:3000"]
    deploy:
      labels:
        traefik.http.routers.board.rule: Host(`board.example.org`)
        traefik.http.services.board.loadbalancer.server.port: "3001"
  report:
    image: example/report:1.0
    environment: {GRAFANA_URL: "http://board:3001"}
END
run check --format json stack.yml
holds 'sum(it["rule"] == "image-port-not-exposed" for it in warnings) == 2'
put stack.yml <<'END'
services:
  board:
    image: grafana/grafana:12.1.0
    environment: {GF_SERVER_HTTP_PORT: "3001"}
    ports: ["3001:3000"]
    deploy:
      labels:
        traefik.http.routers.board.rule: Host(`board.example.org`)
        traefik.http.services.board.loadbalancer.server.port: "3001"
  report:
    image: example/report:1.0
    environment: {GRAFANA_URL: "http://board:3001"}
END
run check --format json stack.yml
holds 'sum(it["rule"] == "image-port-not-exposed" for it in findings) == 0'
