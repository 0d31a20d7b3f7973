# The command in the comment repeats the file name by mistake. That is no fault of the stack.
. "$LIB/lib.sh"
printf '# docker stack deploy -c feeds.yml feeds.yml\nservices:\n  web:\n    image: nginx:1.27\n    deploy: {replicas: 2}\n' | put feeds.yml
run check; exits 0
verdict ✓
