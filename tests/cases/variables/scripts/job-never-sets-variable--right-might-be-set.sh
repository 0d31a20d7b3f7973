# Each of these steps can set any variable, and so can the caller of a reusable workflow.
. "$LIB/hosted.sh"
while read -r step; do
    before_action "$step"
    accepts variable-not-passed
done <<'END'
- uses: example/load-secrets@v1
- uses: actions/download-artifact@v4
- run: ./missing.sh
- run: python3 settings.py
- run: echo "${{ secrets.SETTINGS }}" > settings.env
- run: echo "${{ secrets.SETTINGS }}" | base64 -d | tee -a "$GITHUB_ENV"
- run: curl -o settings.env https://example.org/settings
- run: for name in $NAMES; do echo "$name=1"; done >> settings.env
- {run: 'print(1)', shell: python}
END

job 'runs-on: ubuntu-latest' <<< "$ACTION"
sed -i 's/on: push/on: workflow_call/' .github/workflows/deploy.yml
accepts variable-not-passed
