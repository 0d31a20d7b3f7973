# The variables and the passwords in an anchor are found in its own file, once.
. "$LIB/joined.sh"
cat >> common.yml <<'END'
# A comment that makes this file longer than the other, so that their offsets cannot be confused: ééééééééééé
x-settings: &settings
  - DB_PASSWORD=Zq8vLm2Rt7Xw4Kp9
  - REGION=${REGION}
END
echo '    environment: *settings' >> stack.yml
run check --strict --format short
once 'common.yml:5:'; once 'common.yml:6:12:'; lacks 'Zq8vLm2Rt7Xw4Kp9'
