# A word in upper case that resembles a valid value is a mistake, even if a program rewrites the file.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy:
      update_config:
        order: START_FIRST
      restart_policy:
        delay: RESTART_DELAY
END
commit
run add -c stack.yml --rewritten-by fill.sh shop; says 'placeholders = \["RESTART_DELAY"\]'
run check; says START_FIRST; lacks RESTART_DELAY
