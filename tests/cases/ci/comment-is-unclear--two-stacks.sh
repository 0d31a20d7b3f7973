# A deploy stops in one stack only. Each place has its file, and links to the checked commit.
. "$LIB/wiki.sh"
echo b > site.conf
sed -i s/3.6.1/3.6.2/ proxy.yml
sed -i 's/1.28/1.29/; s/replicas: 2/replicas: 3/' stack.yml
commit
export CI_PROJECT_URL=https://example.org/docs/wiki GITHUB_SERVER_URL=https://example.org GITHUB_REPOSITORY=docs/wiki
for pair in gitlab:-/blob github:blob; do
    run ci-base "${pair%:*}" --gate="$HOME/reports"
    run check --images=false --gate="$HOME/reports" --gate-base="$(git rev-parse HEAD~1)"
    # shellcheck disable=SC2034  # The assertions read it.
    out=$(cat "$HOME/reports/comment.md")
    says 'Docker will reject wiki because'; lacks '\(:[0-9]'
    once "stack.yml:30:24\`]($CI_PROJECT_URL/${pair#*:}/$(git rev-parse HEAD)/stack.yml#L30)"
    says 'stack.yml#L30\) .config-content-changed'; says 'Other findings.*nodes.yml#L'
done
