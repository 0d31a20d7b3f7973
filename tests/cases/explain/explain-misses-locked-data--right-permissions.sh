# MongoDB uses the same error code if it cannot create its lock file. No other process is to blame then.
. "$LIB/lib.sh"
attempt explain 'DBPathInUse: Unable to create/open the lock file: /data/db/mongod.lock (Read-only file system)'
lacks 'another process'
