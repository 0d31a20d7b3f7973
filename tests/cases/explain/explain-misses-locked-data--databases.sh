# Each database has its own words for a data directory that another task uses.
. "$LIB/lib.sh"
for message in \
    "mariadbd: Can't lock aria control file '/var/lib/mysql/aria_log_control' for exclusive use, error: 11. Will retry for 30 seconds" \
    'FATAL:  lock file "postmaster.pid" already exists' \
    'LOG:  performing immediate shutdown because data directory lock file is invalid' \
    'DBPathInUse: Unable to lock the lock file: /data/db/mongod.lock (Resource temporarily unavailable). Another mongod instance is already running on the /data/db directory' \
    'failed to obtain node locks, tried [/usr/share/elasticsearch/data]'; do
    run explain "$message"; says 'second replica'; says 'start-first'; once 'second replica on'
done
