# Long names and values fit 100 columns, also in a pipe, and every changed part is shown.
. "$LIB/lib.sh"
stack() {
    put services/of/the/shop/in/a/deep/directory/stack.yml <<END
services:
  a-service-with-a-rather-long-name:
    image: example/web:1
    command: [serve, --level=$1, $(seq -s ', ' -f '--option-%g' 20), --last=$1]
    environment:
      ORIGINS: $1.example.org,$(seq -s , -f 'site%g.example.org' 20),end.$1.example.org
      PATTERN: $(seq -s / -f 'directory%g' 20)/$1-leaf
END
}
stack old
commit
stack new
run diff HEAD; exits 0; lacks 'site10|option-10'
for part in '--level=new' '--last=new' '=new.example.org' end.new.example.org new-leaf; do says "$part"; done
"${PYTHON:-python3}" -c 'import sys; sys.exit(max(map(len, sys.stdin.buffer.read().decode().splitlines())) > 100)' <<< "$out" ||
    fail 'a line is too wide'
