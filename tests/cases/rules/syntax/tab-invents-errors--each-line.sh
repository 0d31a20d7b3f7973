# Whichever line has a tab, that is the only problem, and the fix restores the line.
. "$LIB/lib.sh"
put "$HOME/valid.yml" <<'END'
services:
  web:
    init: true
    ports:
      - "8080:80"
    image: example/web:1.4
    networks: [front]
  api:
    image: example/api:1.4
    deploy:
      replicas: 2
networks:
  front:
    external: true
END
for line in 2 3 4 5 6 7 8 9 10 11 13 14; do
    sed "${line}s/^ */\t/" "$HOME/valid.yml" > stack.yml
    run check stack.yml --format json; holds '[it["rule"] for it in errors + warnings] == ["yaml-syntax"]'
    run check stack.yml --fix --unsafe-fixes
    cmp stack.yml "$HOME/valid.yml" || fail "line $line is not restored"
done
