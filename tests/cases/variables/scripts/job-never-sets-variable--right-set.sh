# Each of these sets the variable.
. "$LIB/hosted.sh"
echo 'POLL_SECONDS=5' > prod.env
echo 'echo "POLL_SECONDS=5" >> "$GITHUB_ENV"' > settings.sh
while read -r step; do
    before_action "$step"
    accepts variable-not-passed
done <<'END'
- run: echo "POLL_SECONDS=${{ vars.POLL }}" >> settings.env
- run: printf 'A=1\nPOLL_SECONDS=%s\n' 5 >> "$GITHUB_ENV"
- run: cat prod.env >> settings.env
- run: sh settings.sh
END

job 'runs-on: ubuntu-latest\n    env: {POLL_SECONDS: "${{ vars.POLL }}"}' <<< "$ACTION"
accepts variable-not-passed

job 'runs-on: ubuntu-latest' <<< "$ACTION"
echo 'given = ["POLL_SECONDS"]' > swarm-plan.toml
accepts variable-not-passed
