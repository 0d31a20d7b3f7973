# An earlier job fills in the file with envsubst and copies it to the server. The variable in a service's key is gone before Docker reads it.
. "$LIB/lib.sh"
put .gitlab-ci.yml <<'END'
stages: [prepare, release]
prepare:
  stage: prepare
  script:
    - bash ci/prepare
release:
  stage: release
  script:
    - bash ci/release
END
put ci/prepare <<'END'
#!/bin/bash
envsubst < stack.yml | sponge stack.yml
scp stack.yml "deploy@$SERVER:$FOLDER/"
END
put ci/release <<'END'
#!/bin/bash
ssh "deploy@$SERVER" "docker stack deploy -c $FOLDER/stack.yml shop"
END
printf 'services:\n  web:\n    image: example/web:1.0\n' > stack.yml
commit
printf '  gate-$BRANCH:\n    image: nginx:1.28\n' >> stack.yml
run diff HEAD
exits 0
lacks 'will reject'
says 'gate-\$BRANCH will be created'
