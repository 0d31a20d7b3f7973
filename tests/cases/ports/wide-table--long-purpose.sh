# A long last column is wrapped, so that the ports stay in a table.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  database-with-a-rather-long-name: {image: "redis:7.4", ports: ["6379:6379"]}
END
COLUMNS=80 run ports
says 'PORT USED FOR 6379/tcp shop_database-with-a-rather-long-name \(security risk: '; lacks 'used for:'
! grep -E '.{81}' <<< "$out" || fail 'a line is too long'
