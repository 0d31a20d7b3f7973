"""`--was` exits with 2, and names the variable, if no stack uses it, or if it has no new value. A silent ✓ would hide a
slip."""
from mocks import attempt, commit, put, run

STACK = "services:\n  web:\n    image: example/web:${TAG}\n"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
run("diff HEAD --was TAG=1.4.0", TAG="1.5.0").exits(0).says(r"1\.4\.0")
attempt("diff HEAD --was TGA=1.4.0", TAG="1.5.0", TGA="1.5.0").exits(2).says("TGA")
attempt("diff HEAD --was TAG=1.4.0").exits(2).says("TAG")
