# Whatever follows "OCI runtime exec failed", the container's own command has started, so it is not at fault.
. "$LIB/lib.sh"
start='OCI runtime exec failed: exec failed: unable to start container process: exec:'
for rest in '"/bin/sh": stat /bin/sh: no such file or directory' '\"wget\": executable file not found in $PATH'; do
    run explain "$start $rest: unknown"
    says 'runs `(/bin/sh|wget)`'; says 'healthcheck-tool-missing'; lacks '`entrypoint`'
done
for rest in '"pg_isready -U shop": executable file not found in $PATH' '"/health.sh": permission denied' '"/app": is a directory'; do
    run explain "$start $rest: unknown"
    says 'healthcheck\.test'; lacks '`entrypoint`'; once '  What  '
done
