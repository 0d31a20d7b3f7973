# A base that Git cannot read is not empty.
. "$LIB/hooks.sh"
shop
commit; sed -i s/1.4/1.5/ stack.yml; commit
git config uploadpack.allowFilter true
for filter in tree:0 blob:none; do
    git clone -q --filter=$filter "file://$PWD" "../${filter%:*}"
    (
        cd "../${filter%:*}"; git remote set-url origin "$HOME/gone"
        attempt diff HEAD~1; exits 2; says 'git cannot read'; lacks '✓|pipe'
    )
done
