# Each pair is what clients before and since 29.8 print for one file. Both get the same explanation.
. "$LIB/lib.sh"
# The first line repeats the message.
same() {
    run explain "$1"; exits 0; local earlier; earlier=$(tail -n +2 <<< "$out")
    run explain "$2"; exits 0
    [ "$(head -n 1 <<< "$out")" = "$2" ] || fail "the message is not repeated"
    [ "$(tail -n +2 <<< "$out")" = "$earlier" ] || fail "the explanation differs from: $earlier"
}
web=services.web
same "$web.deploy Additional property replica is not allowed" "$web.deploy: additional property 'replica' is not allowed"
same "$web Additional property init is not allowed" "$web: additional property 'init' is not allowed"
same "services Additional property a b is not allowed" "services: additional property 'a b' is not allowed"
same "$web.environment Additional property  is not allowed" "$web.environment: additional property '' is not allowed"
same "$web.ulimits.nofile hard is required" "$web.ulimits.nofile: missing property 'hard'"
same "version must be a string" "version: must be a string"
same "$web.deploy must be a mapping or null" "$web.deploy: must be null or a mapping"
same "networks.a.external must be a boolean or mapping" "networks.a.external: must be a boolean or a mapping"
same "$web.env_file array items[0,1] must be unique" "$web.env_file: items at 0 and 1 are equal"
same "$web.ports.0 Does not match format 'ports'" "$web.ports.0: 'a:80' is not valid ports: invalid hostPort: a"
same "$web.ports.0 Does not match format 'ports'" "$web.ports.0: -80 is not valid ports: invalid containerPort: -80"
same "$web.stop_grace_period Does not match format 'duration'" \
    "$web.stop_grace_period: '1d' is not valid duration: time: unknown unit \"d\" in duration \"1d\""
same "$web.volumes.0.tmpfs.size Must be greater than or equal to 0" "$web.volumes.0.tmpfs.size: must be greater than or equal to 0"
same "Additional property colour is not allowed" "additional property 'colour' is not allowed"

run explain "$web.deploy.update_config.order: value must be one of 'start-first', 'stop-first'"
says "one of these words: 'start-first', 'stop-first'"
run explain "2027-01-08T10:00:00Z err: $web.ulimits.nofile: missing properties 'soft', 'hard'"
says 'Add .soft.'; says 'Add .hard.'
run explain "$web.environment.SINCE: invalid jsonType time.Time"
says 'is a date'

# The path of another program only ends like a place in a stack file.
attempt explain "spec.volumes.0: missing property 'name'"
says 'no explanation'
