# A refused connection is explained in the words of Node.js and of the clients of databases. A timeout is not one.
. "$LIB/lib.sh"
for message in 'Error: connect ECONNREFUSED 127.0.0.1:6379' "ERROR 2003 (HY000): Can't connect to MySQL server on 'db' (111)" \
    'Connection to db:5432 refused. Check that the hostname and port are correct'; do
    run explain "$message"; exits 0; says 'No process listens'
done
run explain "ERROR 2003 (HY000): Can't connect to MySQL server on 'db' (110)"; says 'no answer'; lacks 'No process listens'

# Nor is a host or a network that cannot be reached. MariaDB's client has one number for a closed port and a silent host.
attempt explain "ERROR 2003 (HY000): Can't connect to MySQL server on 'db:3306' (101)"; says 'no explanation'
run explain "Can't connect to MySQL server on 'db' ([Errno 113] No route to host)"; says 'no answer'; lacks 'No process listens'
run explain "ERROR 2002 (HY000): Can't connect to server on 'db' (115)"; says 'cannot be reached'; lacks 'No process listens'
