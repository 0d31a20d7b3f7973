# A password that is also one of our words is hidden in the file. Stars in our sentence would give it away.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.0
    environment:
      DB_PASSWORD: docker
      MAIL_PASSWORD: inspect
END
run check -v
says 'can run `docker service inspect`'; lacks 'PASSWORD: (docker|inspect)'
