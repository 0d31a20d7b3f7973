# A password that `--was` gives is masked like one from the shell, in every format, and in the message about a misspelt name.
. "$LIB/lib.sh"
put deploy.sh <<< "docker stack deploy -c stack.yml shop"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment: {MAIL_PASSWORD: "${MAIL_PASSWORD}"}
END
commit
export MAIL_PASSWORD=Hb4Ns8Dy3WfJu6Ea
for format in human json markdown html; do
    run diff HEAD -v --format "$format" --was MAIL_PASSWORD=Xq7Lm2Vw9RtKp4Zc
    exits 0; says MAIL_PASSWORD; lacks 'Xq7Lm2Vw9|Hb4Ns8Dy3'
done
run diff HEAD --exit-code --was MAIL_PASSWORD=Xq7Lm2Vw9RtKp4Zc; exits 1
attempt diff HEAD --was MAIL_PASWORD=Xq7Lm2Vw9RtKp4Zc; exits 2; lacks 'Xq7Lm2Vw9'
run diff HEAD --was MAIL_PASSWORD=Xq7Lm2Vw9RtKp4Zc; says 'MAIL_PASSWORD has changed'
attempt diff HEAD --was Xq7Lm2Vw9RtKp4Zc; exits 2; lacks 'Xq7Lm2Vw9'
