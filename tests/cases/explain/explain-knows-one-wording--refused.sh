# A refused connection is explained in the words of Node.js and of the clients of databases. A timeout is not one.
. "$LIB/lib.sh"
for message in 'Error: connect ECONNREFUSED 127.0.0.1:6379' "ERROR 2003 (HY000): Can't connect to MySQL server on 'db' (111)" \
    'Connection to db:5432 refused. Check that the hostname and port are correct'; do
    run explain "$message"; exits 0; says 'No process listens'
done
attempt explain "ERROR 2003 (HY000): Can't connect to MySQL server on 'db' (110)"; says 'no explanation'
