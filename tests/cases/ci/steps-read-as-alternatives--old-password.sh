# The comment of the job has the same numbered steps as `check`, also for a finding that is not part of the change.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n    environment: {SMTP_PASSWORD: Kx9-vTq27LmW}\n' | put stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
mkdir "$HOME/reports"
run check --images=false --gate="$HOME/reports"
out=$(cat "$HOME"/reports/*.md)
says 'help: use a Docker secret:<br>1\\?\. create the secret'
lacks 'help: (1|if the value was committed)'
run check --format checkstyle
says 'use a Docker secret: 1\. create [^;]*; 2\. make [^;]*; 3\. remove [^;]*; or write'
