# A file that is an argument need not be executable.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  one:
    image: example/feed:1.4
    command: /etc/feed.conf
    configs: [{source: feed, target: /etc/feed.conf}]
  two:
    image: example/feed:1.4
    entrypoint: sh
    command: /start.sh
    configs: [{source: feed, target: /start.sh}]
configs:
  feed: {external: true}
END
run check; exits 0; lacks 'execute'
says 'no (problems|errors or warnings)'
