# A password that a repeated key or an anchor replaces is still in the file, so it is reported and masked.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
for later in '      DB_PASSWORD: ""' '    environment: {MODE: fast}' '      <<: *blank'; do
    put stack.yml <<END
x-blank: &blank {DB_PASSWORD: ""}
services:
  web:
    image: example/web:1.4
    environment:
      DB_PASSWORD: Kx9-vTq27LmW
$later
END
    for version in 26 28; do
        run check -v --docker "$version"; says secret-in-environment; lacks vTq27LmW
    done
done
