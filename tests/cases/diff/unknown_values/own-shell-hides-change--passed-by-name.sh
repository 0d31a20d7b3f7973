# A service takes the variable by its bare name. One that writes its own value does not depend on the edit.
. "$LIB/hooks.sh"
for entry in '[LEVEL]' '{LEVEL: }' '[LEVEL=debug]'; do
    shop
    echo "    environment: $entry" >> stack.yml
    sed -i '1i set -a; . ./live.env' deploy.sh
    echo LEVEL=info > live.env
    commit
    echo LEVEL=debug > live.env
    LEVEL=debug run diff main
    if [[ $entry == *=* ]]; then says '✓'; else says 'edit of `LEVEL`'; lacks '✓'; fi
done
