# GitLab, Jenkins and a self-hosted runner of GitHub have checkouts too. A node's own `builds` directory is none.
. "$LIB/lib.sh"
start='invalid mount config for type "bind": bind source path does not exist:'
for checkout in /builds/team/shop /var/lib/jenkins/workspace/shop /opt/actions-runner/_work/shop/shop; do
    run explain "$start $checkout/site.conf"
    says 'Use a config'; says 'relative-bind-mount'
done
run explain "$start /srv/builds/cache"
says 'Create the directory'; lacks 'runner'
