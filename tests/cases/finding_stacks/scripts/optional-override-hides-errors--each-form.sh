# For a listed stack, an override that is merged only if it exists excuses nothing. One that the deploy needs still does.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4", networks: [front]}}' | put stack.yml
printf '[[stacks]]\nname = "shop"\nfiles = ["stack.yml"]\n' | put swarm-plan.toml
commit

# expect_errors COUNT SCRIPT < content
expect_errors() {
    put "$2"
    run check --format json; checked stack.yml; holds "len(errors) == $1"
    rm "$2"
}
expect_errors 1 Makefile <<'END'
LOCAL ?= local.yml
ship:
	docker stack deploy -c stack.yml $(if $(wildcard $(LOCAL)),-c $(LOCAL)) shop
END
expect_errors 1 deploy.sh <<'END'
files="-c stack.yml"
if [ -f local.yml ]; then files="$files -c local.yml"; fi
docker stack deploy $files shop
END
expect_errors 1 deploy.sh <<'END'
docker stack deploy -c stack.yml $([ -f local.yml ] && echo "-c local.yml") shop
END
expect_errors 0 Makefile <<'END'
ifeq ($(wildcard site.yml),)
$(error Create site.yml first)
endif
ship:
	docker stack deploy -c stack.yml -c site.yml shop
END
expect_errors 0 Makefile <<'END'
ship:
	test -f site.yml
	docker stack deploy -c stack.yml -c site.yml shop
END
expect_errors 0 Makefile <<'END'
ship:
	docker stack deploy -c stack.yml $(if $(wildcard local.yml),-c local.yml) -c site.yml shop
END
expect_errors 0 deploy.sh <<'END'
[ -f site.yml ] || exit 1
docker stack deploy -c stack.yml -c site.yml shop
END
