# Each message names the variable, the label or the option that has the password, and the type of a token in words.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'CACHE_URL=redis://:Zt5wqK69fN2c@cache.example.org' > api.env
put stack.yml <<'END'
x-queue: &queue amqp://orders:Bd8ryJ53gXcv@queue.example.org/
services:
  api:
    image: example/api:1.4
    env_file: api.env
    command: [serve, --broker-url, "amqp://a:Hn4rXw72mQzd@b/", --verbose, "amqp://a:Hn4rXw72mQze@c/"]
    labels:
      - backup.target=s3://backup:${BACKUP:-Hn4rXw72mQza}@store.example.org/
    environment:
      QUEUE_URL: *queue
      JAVA_OPTS: -Xmx1g -Dmail.password=Hn4rXw72mQz1
      SESSION: eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxMjM0NTY3ODkxIn0.SflKxwRJSMeKKF2QT4fwpMeJf36POk6yJV_adQssw5d
END
run check --format short
says '.CACHE_URL. contains a password'
says '.QUEUE_URL. contains a password'
says '.--broker-url. contains a password'
says 'the command contains a password'
says 'a default in label .backup\.target. contains a password'
says '.mail\.password. in .JAVA_OPTS. contains a secret'
says '.SESSION. contains a secret in plain text \(JSON Web Token, '
run check --format json
says 'remove the password from .QUEUE_URL.'
says 'remove .SESSION.'
lacks '/run/secrets/NAME'
