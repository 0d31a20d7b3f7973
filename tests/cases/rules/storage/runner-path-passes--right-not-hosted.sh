# These deploys might run on a node, and with variables that no job shows.
. "$LIB/hosted.sh"
is_accepted() { accepts relative-bind-mount; accepts variable-not-passed; }

for keys in 'runs-on: self-hosted' 'runs-on: [self-hosted, ubuntu-latest]' 'runs-on: ubuntu-22.04-manager' \
    'runs-on: ubuntu-latest\n    container: example/tools'; do
    job "$keys" <<< "$ACTION"
    is_accepted
done

job 'runs-on: ubuntu-latest' <<< '- run: ssh shop.example.org "cd shop && docker stack deploy -c stack.yml shop"'
is_accepted

job 'runs-on: ubuntu-latest' <<< "$ACTION"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
is_accepted

rm -r deploy.sh .github
workflow=.gitea/workflows/deploy.yml job 'runs-on: ubuntu-latest' <<< "$ACTION"
is_accepted
