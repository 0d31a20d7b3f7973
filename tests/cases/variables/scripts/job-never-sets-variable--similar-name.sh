# The job sets `POLL`, which nothing uses, so `POLL_SECONDS` is empty. The name of a setting on GitHub sets nothing.
. "$LIB/hosted.sh"
before_action '- run: echo "POLL=${{ vars.POLL_SECONDS }}" >> settings.env'
warns variable-not-passed
run check; says 'does not set variable `POLL_SECONDS`'; says 'the job sets `POLL`'; lacks LEVEL
