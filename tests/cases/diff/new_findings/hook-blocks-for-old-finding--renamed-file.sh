# A finding follows its file, and a repaired one is counted.
. "$LIB/lib.sh"
put mail/stack.yml <<'END'
services:
  mailer:
    image: example/mailer:2.0
    environment: {SMTP_PASSWORD: k7Vq9tLm2Xw4}
    privileged: true
    deploy: {replicas: 2}
END
commit
git mv mail post
sed -i /privileged/d post/stack.yml; git add -A
hook post/stack.yml; exits 0; says 'no new problems.*1 existing error.*fixes 1 problem'
