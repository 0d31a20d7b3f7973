# RabbitMQ keeps its data under its host name. With the task's ID in that name, each task starts from nothing and takes the
# new password, so only a broker with a fixed name is said to keep the old one.
. "$LIB/lib.sh"
check_with_hostname() {
    put stack.yml <<END
services:
  queue:
    image: rabbitmq:4.1-management
    hostname: "$1"
    environment:
      RABBITMQ_DEFAULT_USER: orders
      RABBITMQ_DEFAULT_PASS: Hq4-zLm82TxB
    volumes: ["messages:/var/lib/rabbitmq"]
volumes:
  messages:
END
    run check stack.yml --select secret-in-environment
    says 'secret-in-environment'
}

check_with_hostname 'queue'; says 'first start'
check_with_hostname 'queue-{{.Task.Slot}}'; says 'first start'
check_with_hostname 'queue-{{.Task.ID}}'; lacks 'first start'
