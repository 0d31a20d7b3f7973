# Docker splits a command at line breaks as at spaces, so a password on a line of its own is hidden too.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
put stack.yml <<'END'
services:
  backup:
    image: example/backup:1.4
    command: >
      mysqldump
        -uroot
        -pKx9vTq27LmWe
        shop
END
commit
sed -i 's/Kx9vTq27LmWe/Rb4nYs81PdZu/' stack.yml
for format in human markdown html; do
    run diff main --format $format; says backup; lacks 'Kx9vTq27LmWe|Rb4nYs81PdZu'
done
run check; says secret-in-command; lacks Rb4nYs81PdZu
