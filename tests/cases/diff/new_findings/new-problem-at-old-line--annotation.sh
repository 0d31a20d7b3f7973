# The annotation for a new problem is on the line that the change adds, not on an older one with the same cause.
. "$LIB/lib.sh"
put nodes.yml <<'END'
nodes:
  boss: {role: manager}
  birch: {role: worker}
END
put stack.yml <<'END'
services:
  render:
    image: example/render:1.0
    deploy: {placement: {constraints: [node.labels.gpu == true]}}
END
commit
cat >> stack.yml <<'END'
  train:
    image: example/train:1.0
    deploy: {placement: {constraints: [node.labels.gpu == true]}}
END
run check --new --format github
exits 1
says 'file=stack.yml,line=7,'
run diff HEAD
says '--> stack.yml:7'
lacks '--> stack.yml:4'
