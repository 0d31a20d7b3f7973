//! Tests of who is affected by a service that is down, and of the calls in JSON.

use serde_json::{Value, json};

use crate::support::{Repository, validator};

const SHOP: &str = "\
services:
  web:
    image: web:1
    environment: {API_URL: 'http://api:8080'}
    deploy: {labels: {traefik.http.routers.web.rule: 'Host(`shop.example.org`)'}}
  api:
    image: api:1
    environment:
      DATABASE_URL: postgres://shop:Zq8vLx2mTt7Rw@db:5432/shop
      SMTP_HOST: smtp.example.org
  lonely: {image: api:1, environment: {DB_HOST: db}, networks: [apart]}
  db:
    image: postgres:17.5
    networks: [default, shared]
    deploy: {placement: {constraints: [node.hostname == w1]}}
networks: {apart: {}, shared: {external: true}}
";
const BLOG: &str = "\
services:
  traefik:
    image: traefik:v3.5
    networks: [shared]
    deploy: {placement: {constraints: [node.hostname == w2]}}
  web:
    image: blog:1
    environment: {DB_HOST: shop_db}
    networks: [shared]
    deploy: {labels: {traefik.http.routers.blog.rule: 'Host(`blog.example.org`)'}}
networks: {shared: {external: true}}
";
const NODES: &str = "nodes: {m1: {role: manager}, w1: {}, w2: {}}\n";
const DEPLOY: &str = "docker stack deploy -c shop.yml shop\ndocker stack deploy -c blog.yml blog\n";

fn swarm() -> Repository {
    Repository::with(&[
        ("shop.yml", SHOP),
        ("blog.yml", BLOG),
        ("nodes.yml", NODES),
        ("deploy.sh", DEPLOY),
    ])
}

/// Returns the sentence about the affected services that follows `name`.
fn affected(output: &str, name: &str) -> Option<String> {
    let mut rest = output.lines().skip_while(|it| !it.contains(name)).skip(1);
    let names_users =
        |it: &str| ["Affects", "Used by", "This affects"].iter().any(|word| it.contains(word));
    let line = rest.find(|it| names_users(it) || !it.starts_with("    "))?;
    names_users(line).then(|| line.trim().to_owned())
}

fn assert_valid(schema: &str, document: &Value) {
    let errors: Vec<_> = validator(schema).iter_errors(document).map(|it| it.to_string()).collect();
    assert!(errors.is_empty(), "{errors:?}");
}

#[test]
fn plan_names_the_callers_and_routes_of_a_service_that_is_down() {
    let expected = "Affects blog_web and shop_api, which call it, and the routes blog.example.org and \
                    shop.example.org.";
    for stacks in ["plan", "plan shop"] {
        let output = swarm().run(&format!("{stacks} --down w1")).out;
        assert_eq!(affected(&output, "  shop_db ").as_deref(), Some(expected), "{output}");
    }
    let output = swarm().run("plan --down w1 --format markdown").out;
    assert!(output.contains("which call it"), "{output}");
}

#[test]
fn all_routes_depend_on_traefik() {
    let output = swarm().run("plan --down w2").out;
    let expected = "Affects the routes blog.example.org and shop.example.org.";
    assert_eq!(affected(&output, "  blog_traefik ").as_deref(), Some(expected), "{output}");
}

#[test]
fn a_route_does_not_depend_on_what_prometheus_scrapes() {
    let stack = "\
services:
  api: {image: api:1, deploy: {placement: {constraints: [node.hostname == w1]}}}
  prometheus:
    image: prom/prometheus:v3.5.0
    configs: [{source: jobs, target: /etc/prometheus/prometheus.yml}]
    deploy: {labels: {traefik.http.routers.p.rule: 'Host(`metrics.example.org`)'}}
configs: {jobs: {file: jobs.yml}}
";
    let jobs =
        "scrape_configs:\n  - job_name: api\n    static_configs:\n      - targets: ['api:8080']\n";
    let folder =
        Repository::with(&[("stack.yml", stack), ("jobs.yml", jobs), ("nodes.yml", NODES)]);
    let output = folder.run("plan -s shop -c stack.yml --down w1").out;
    let expected = "Affects shop_prometheus, which calls it.";
    assert_eq!(affected(&output, "  shop_api ").as_deref(), Some(expected), "{output}");
    let plan = folder.json("plan -s shop -c stack.yml");
    assert_eq!(plan["calls"][0]["place"], json!({ "file": "jobs.yml", "line": 4 }));
}

#[test]
fn diff_names_the_callers_only_if_the_service_is_down() {
    let placed = "deploy: {placement";
    for nodes in ["", " -n cluster.yml"] {
        for (before, after, is_down) in [
            ("deploy: {placement", "deploy: {placement", true),
            (
                "deploy: {placement",
                "deploy: {update_config: {order: start-first}, placement",
                false,
            ),
            ("deploy: {replicas: 2, placement", "deploy: {replicas: 2, placement", false),
            ("deploy: {placement", "deploy: {replicas: 0, placement", true),
        ] {
            let (old, new) = (SHOP.replace(placed, before), SHOP.replace(placed, after));
            let new = new.replace("17.5", "17.6");
            let folder =
                Repository::with(&[("old.yml", &old), ("new.yml", &new), ("cluster.yml", NODES)]);
            let output = folder.run(&format!("diff -s shop old.yml new.yml{nodes}")).out;
            let names_users = output.contains("which affects shop.example.org and api");
            assert!(output.contains(" db will ") && names_users == is_down, "{output}");
        }
    }
}

#[test]
fn json_has_the_calls_and_routes_without_secrets() {
    let folder = swarm();
    folder.write("old.yml", SHOP);
    let diff = folder.json("diff -s shop old.yml shop.yml");
    let plan = folder.json("plan shop");
    for (schema, document) in [("diff", &diff), ("plan", &plan)] {
        assert_valid(schema, document);
        assert!(!document.to_string().contains("Zq8vLx2mTt7Rw"));
        let calls = document["calls"].as_array().unwrap();
        let call = |caller: &str, host: &str| {
            calls.iter().find(|it| it["caller"] == caller && it["host"] == host).unwrap()
        };
        let expected = json!({
            "caller": "shop_api", "host": "db", "port": 5432, "resolution": "virtual-address",
            "services": ["shop_db"], "shares_network": true, "source": "variable",
            "setting": "DATABASE_URL", "place": { "file": "shop.yml", "line": 9 },
        });
        assert_eq!(call("shop_api", "db"), &expected);
        assert_eq!(call("shop_api", "smtp.example.org")["resolution"], "outside");
        assert_eq!(call("shop_lonely", "db")["shares_network"], false);
        assert!(
            document["routes"].as_array().unwrap().iter().any(|it| it["service"] == "shop_web")
        );
    }
    assert_eq!(plan["calls"][0]["caller"], "blog_web");
    assert_eq!(plan["calls"][0]["place"], Value::Null);
}
