# A full report names both places, and gives their common advice once.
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
cat >> stack.yml <<'END'
  train:
    image: example/train:1.0
    deploy: {placement: {constraints: [node.labels.gpu == true]}}
END
run check
says 'stack.yml:4'
says 'stack.yml:7'
[ "$(grep -c label-add <<< "$stdout")" = 1 ] || fail 'the advice should appear once'
