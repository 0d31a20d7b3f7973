# A repair shows the edits without their secrets, and does not call every service new.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1
    prots: ["80:80"]
    environment:
      DB_PASSWORD: k7Vq9tLm2Xw4
      - DB_URL=postgres://shop:Yu63sKd9@db/shop
  jobs:
    image: example/jobs:1
END
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
sed -i 's/- DB_URL=/DB_URL: /; s/k7Vq9tLm2Xw4/Qe55nBv0Tc3z/' stack.yml
run diff HEAD; exits 1; says 'still rejects shop'; lacks 'k7Vq9t|Yu63sK|Qe55nB'
sed -i s/prots/ports/ stack.yml
for format in human markdown html; do
    run diff HEAD --format $format; exits 0; says 'DB_PASSWORD.* contains a secret'
    lacks 'k7Vq9t|Yu63sK|Qe55nB|jobs will'
done

# The edits are only known if the old file can be parsed.
sed -i s/ports/prots/ stack.yml
commit
sed -i 's/prots/ports/; s/Qe55nBv0Tc3z/k7Vq9tLm2Xw4/' stack.yml
for format in human markdown html; do
    run diff HEAD --format $format; exits 0; says 'ports: '; lacks 'k7Vq9t|Yu63sK|Qe55nB|jobs will'
done
