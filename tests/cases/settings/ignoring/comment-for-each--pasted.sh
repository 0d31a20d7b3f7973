# The hook prints the comment for an intentional change that CI will fail, warns about that, and wraps under pre-commit.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  db:
    image: postgres:16
    environment: [POSTGRES_PASSWORD]
    volumes: ["data:/var/lib/postgresql/data"]
  mailer: {image: "example/mailer:2.0"}
  worker: {image: "example/worker:2.0"}
volumes: {data: {}}
END
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
sed -i 's/:16/:17/; /mailer/d; /worker/d' stack.yml; git add -A

COLUMNS='' PRE_COMMIT=1 hook stack.yml; exits 0
! grep -E '.{81}' <<< "$out" || fail 'a line is wider than 80 columns'
says 'report this as an error'; lacks 'as an error.*as an error'
says 'service rm shop_mailer'; says 'shop_worker'; once 'swarm-plan: ignore'
lacks '\| services:|swarm-plan rules|info-level|suggestion'

# A finding that fails the hook has its comment too. Paste each above the line that the report names.
hook --fail-on warning stack.yml; exits 1
awk 'NR == FNR { if (/above line/) line = $NF + 0; if (/# swarm-plan/) above[line] = above[line] $0 "\n"; next }
     { print above[FNR] $0 }' - stack.yml <<< "$out" > "$HOME/stack.yml"
cp "$HOME/stack.yml" stack.yml; git add -A
hook stack.yml; says 'no new problems in shop'
run diff main; exits 0; lacks 'ignore\['
