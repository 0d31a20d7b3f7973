# The job sets `POLL`, which nothing uses, so `POLL_SECONDS` is empty. The name of a setting on GitHub sets nothing.
. "$LIB/hosted.sh"
before_action '- run: echo "POLL=${{ vars.POLL_SECONDS }}" >> settings.env'
warns variable-not-passed
run check; says 'does not set variable `POLL_SECONDS`'; says 'the job sets `POLL`'; lacks LEVEL
says 'set it under `env`'

# Another word makes another variable, and a longer word before a `=` can be a secret.
for text in POLL_RECORDS=5 POLL_SECONDS_k3y9q==; do
    before_action "- run: echo $text >> settings.env"
    run check; says 'set it under `env`'; lacks 'the job sets'; lacks k3y9q
done
