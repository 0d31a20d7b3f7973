# A secret after the first assignment can have further ones.
. "$LIB/hosted.sh"
job 'runs-on: ubuntu-latest' <<'END'
- run: |
    export $(echo TAG=1 ${{ secrets.SETTINGS }})
    docker -H ssh://shop.example.org stack deploy -c stack.yml shop
END
accepts variable-not-passed
