# `verdict` says whether `diff` fails, and `own_verdict` whether the commit is to blame.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    networks: [front]
END
commit
sed -i s/web:1.4/web:1.5/ stack.yml; commit 'Release 1.5'
run diff --last 1 --format json
holds '[(it["verdict"], it["own_verdict"]) for it in report["commits"]] == [("bad", "good")]'
holds 'len(report["older_errors"]) == 1 and "front" in report["older_errors"][0]'
