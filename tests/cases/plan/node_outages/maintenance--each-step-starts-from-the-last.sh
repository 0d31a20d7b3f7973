# The tasks that left the first nodes are on the later ones. A pinned service returns with its node, and the callers of a
# service that is down are named. A volume that stays behind, or a task that is not restarted, fails the plan.
. "$LIB/lib.sh"
printf 'nodes:\n  alder: {role: manager}\n  birch: {role: worker}\n' > nodes.yml
put stack.yml <<'END'
services:
  web:
    image: example/web:1.0
    environment: {STORE_URL: "http://store:9000"}
    deploy: {replicas: 2}
  agent:
    image: example/agent:1.0
    deploy: {mode: global}
  store:
    image: example/store:1.0
    volumes: [data:/data]
    deploy:
      placement: {constraints: [node.hostname == birch]}
volumes: {data: {}}
END
run plan --maintenance -n nodes.yml -c stack.yml shop --format json; exits 0
holds '[[(it["service"], it["at_once"], it["drained"], it["restored"]) for it in step["services"]] for step in report["steps"]] == [
    [("shop_agent", 1, 1, 2), ("shop_store", 0, 0, 1), ("shop_web", 1, 2, 2)], [("shop_agent", 1, 1, 2), ("shop_web", 1, 2, 2)]]'
holds 'report["steps"][0]["services"][1]["affects"] == ["shop_web"]'
holds '[it["has_quorum"] for it in report["steps"]] == [True, False]'
holds 'report["moved"] == [{"service": "shop_web", "before": {"alder": 1, "birch": 1}, "after": {"birch": 2}}]'
holds 'report["spread"] == ["docker service update --force shop_web"]'
run plan --maintenance -n nodes.yml -c stack.yml shop --format markdown; exits 0
says '^### ⚠️.*- \[ \] `docker node update --availability drain birch`.*- \[ \] `docker service update --force shop_web`.*drain alder'
attempt plan --maintenance -n nodes.yml -c stack.yml shop --format html; exits 2

sed 's/placement: .*/replicas: 1/' stack.yml > loose.yml
run plan --maintenance -n nodes.yml -c loose.yml shop; exits 1
says 'data in `shop_data` will stay on'; lacks 'force shop_store'
sed 's/{replicas: 2}/{replicas: 2, restart_policy: {condition: none}}/' stack.yml > once.yml
run plan --maintenance -n nodes.yml -c once.yml shop; exits 1
says 'shop_web: 1 of 2 running from then on. 1 task will not return.*shop_web: down from then on'

rm nodes.yml
attempt plan --maintenance -c stack.yml shop; exits 2; says 'needs your nodes'
