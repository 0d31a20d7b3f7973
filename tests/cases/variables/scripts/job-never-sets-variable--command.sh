# The client runs on the runner here too. Even a required variable gets only a warning.
. "$LIB/hosted.sh"
sed -i 's/{POLL_SECONDS}/{POLL_SECONDS:?}/' stack.yml
job 'runs-on: [ubuntu-24.04]' <<< '- run: docker -H ssh://deploy@shop.example.org stack deploy -c stack.yml shop'
warns variable-not-passed
run check; says 'Docker will reject the file'
