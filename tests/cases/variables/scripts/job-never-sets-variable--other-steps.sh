# None of these steps gives the deploy its variable.
. "$LIB/hosted.sh"
echo 'echo "TAG=$(git rev-parse HEAD)" >> "$GITHUB_ENV"' > tag.sh
echo 'REGION=eu' > prod.env
while read -r step; do
    before_action "$step"
    warns variable-not-passed
done <<'END'
- {run: 'echo "$POLL_SECONDS"', env: {POLL_SECONDS: 5}}
- run: echo "${{ secrets.KEY }}" > ~/.ssh/id_ed25519 && eval "$(ssh-agent -s)"
- uses: docker/login-action@v3
- run: bash tag.sh
- run: grep -v '^#' prod.env >> "$GITHUB_ENV"
END
