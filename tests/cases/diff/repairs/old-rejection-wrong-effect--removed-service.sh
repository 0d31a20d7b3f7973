# Docker rejects both sides, at any step. The report still has the removed service, and the error that was fixed.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
for mistake in 'pids_limit: 50' 'env_file: [absent.env]' 'networks: [absent]'; do
    put stack.yml <<END
services:
  web:
    image: example/web:1.4
    $mistake
  mailer: {image: 'example/mailer:1.0', secrets: [undeclared]}
  search: {image: 'example/search:2.0'}
END
    commit
    sed -i '/search/d' stack.yml
    run diff HEAD; exits 1; says 'search.* keep running'; lacks 'fixes another error'
    sed -i 's/, secrets: .undeclared.//' stack.yml
    run diff HEAD; exits 1; says 'fixes another error'; lacks 'no longer rejects'
done
