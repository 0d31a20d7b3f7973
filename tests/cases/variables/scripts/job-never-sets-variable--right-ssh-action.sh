# These actions run the command on the server, which has variables of its own.
. "$LIB/hosted.sh"
while read -r step; do
    job 'runs-on: ubuntu-latest' <<< "$step"
    accepts variable-not-passed
done <<'END'
- {uses: easingthemes/ssh-deploy@v5, with: {REMOTE_HOST: shop.example.org, SCRIPT_AFTER: docker stack deploy -c stack.yml shop}}
- {uses: cross-the-world/ssh-scp-ssh-pipelines@v1, with: {host: shop.example.org, last_ssh: docker stack deploy -c stack.yml shop}}
- {uses: appleboy/ssh-action@v1, env: {INPUT_HOST: shop.example.org}, with: {script: docker stack deploy -c stack.yml shop}}
END
