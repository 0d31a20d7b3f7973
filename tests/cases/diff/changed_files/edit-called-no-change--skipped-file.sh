# The edit of a file that belongs to no stack is shown as it was written, without its secrets.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
put tools/services.yml <<'END'
services:
  cache:
    image: example/cache:1.0
    environment:
      - ADMIN_PASSWORD=Zr8kQ2vLp0Xw
    command:
      - --password
      - Hq4nT7bMs1Yc
END
commit
sed -i 's/:1.0/:1.1/; s/Zr8k/Ju5d/; s/Hq4n/Wc9e/' tools/services.yml
for format in human markdown html; do run diff HEAD --format $format; says 'cache:(<del>)?1.0.*1.1'; lacks 'Q2vLp0Xw|T7bMs1Yc'; done
