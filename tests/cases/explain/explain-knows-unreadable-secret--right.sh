# A missing secret and other denied files are not blamed on the mode of a secret.
. "$LIB/lib.sh"
run explain 'open /run/secrets/api_key: no such file or directory'; exits 0; lacks 'secret-unreadable-by-user'
run explain 'dial unix /var/run/docker.sock: connect: permission denied'; exits 0; lacks 'secret-unreadable-by-user'
attempt explain 'open /var/log/api.log: permission denied'; lacks 'secret-unreadable-by-user'
