# Git has neither the env file nor the variable that the service takes over.
. "$LIB/hooks.sh"
shop
sed -i 's/1.4/${TAG:-1.4}/' stack.yml
echo '    environment: [LEVEL]' >> stack.yml
commit
printf 'TAG=2.0\nUNUSED=1\n' > local.env
LEVEL=debug run diff HEAD --env-file local.env; says 'unless TAG has changed'
LEVEL=debug run diff HEAD --env-file local.env -v; says 'LEVEL and TAG'; lacks UNUSED
cp stack.yml ../old.yml
TAG=2.0 run diff ../old.yml stack.yml; says 'unless TAG has changed'
