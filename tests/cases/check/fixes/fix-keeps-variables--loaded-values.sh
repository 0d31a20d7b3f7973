# A fix that rewrites a whole value must not put the shell's value of a variable into the file, or turn `$$` into `$`.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    working_dir: app/${WORD}
    healthcheck:
      test: CMD check $$HOME
  api:
    image: example/api:1.4
    healthcheck:
      test: [CMD, curl, "${WORD}", "||", exit, "1"]
  jobs:
    image: example/jobs:1.4
    working_dir: jobs
    healthcheck:
      test: CMD check plain
END
WORD=marzipan run check --fix --unsafe-fixes stack.yml
says working-dir-relative
! grep -q marzipan stack.yml || fail 'the value of the variable is in the file'
grep -qF '$$HOME' stack.yml || fail 'the escaped dollar sign is gone'
grep -qF 'working_dir: /jobs' stack.yml || fail 'a plain directory is not fixed'
grep -qF 'test: check plain' stack.yml || fail 'a plain test is not fixed'
