"""A variable can turn on a plugin that opens its usual port. Any other port stays closed."""
from mocks import Run, put, run

PLUGINS = "RABBITMQ_ENABLED_PLUGINS: 'rabbitmq_management,rabbitmq_mqtt'"
EXPORTER = "ZOO_CFG_EXTRA: metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider"


def call(image: str, variable: str, port: int) -> Run:
    put("stack.yml", f"""services:
  store:
    image: {image}
    environment: {{{variable}}}
  web:
    image: example/shop:4.2
    environment: {{STORE_URL: 'tcp://store:{port}'}}
""")
    return run("check stack.yml --select image-port-not-exposed")


call("rabbitmq:4.1", PLUGINS, 1883).verdict("✓")
call("rabbitmq:4.1", PLUGINS, 15672).verdict("✓")
call("zookeeper:3.9", EXPORTER, 7000).verdict("✓")

call("rabbitmq:4.1", PLUGINS, 5673).says("does not listen on port 5673")
call("rabbitmq:4.1", "RABBITMQ_DEFAULT_VHOST: shop", 15672).says("does not listen on port 15672")
call("zookeeper:3.9", "ZOO_MY_ID: '1'", 7000).says("does not listen on port 7000")
