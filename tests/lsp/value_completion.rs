//! Tests for values that are completed from the stack, other stacks and the image.

use serde_json::{Value, json};

use super::client::{applied, split};
use super::{Client, Repository};

const API: &str = "\
services:
  api:
    image: registry.example.com/shop/api:1.4
    deploy: {replicas: 2}
";

fn editor() -> (Repository, Client, String) {
    let folder = Repository::with(&[
        ("swarm-plan.toml", "nodes = \"nodes.yml\"\n"),
        ("nodes.yml", "nodes:\n  a: {labels: {disk: ssd}}\n  b: {labels: {disk: hdd}}\n"),
        ("other/stack.yml", API),
        ("conf/web.conf", ""),
        ("web.env", "A=b\n"),
    ]);
    let item = json!({ "snippetSupport": true });
    let capabilities = json!({ "textDocument": { "completion": { "completionItem": item } } });
    let mut client = Client::with(&folder, capabilities).0;
    let uri = folder.uri("stack.yml");
    client.open(&uri, "");
    (folder, client, uri)
}

/// Returns the completions at `‸`, filtered by the typed prefix as an editor would.
fn offered(client: &mut Client, uri: &str, text: &str) -> (String, Vec<Value>) {
    let (text, at) = split(text);
    client.replace(uri, &text);
    let params = json!({ "textDocument": { "uri": uri }, "position": at });
    let answer = client.ask("textDocument/completion", params);
    let line = text.lines().nth(at["line"].as_u64().unwrap() as usize).unwrap_or_default();
    let end = at["character"].as_u64().unwrap() as usize;
    let fits = |item: &&Value| {
        let start = item["textEdit"]["range"]["start"]["character"].as_u64().unwrap() as usize;
        let typed: String = line.chars().skip(start).take(end - start).collect();
        item["label"].as_str().unwrap().to_lowercase().starts_with(&typed.to_lowercase())
    };
    let items = answer["items"].as_array().unwrap().iter().filter(fits).cloned().collect();
    (text, items)
}

#[test]
fn completes_values_from_the_context() {
    let (_folder, mut client, uri) = editor();
    let web = "services:\n  web:\n    image: nginx:1.27\n    ";
    let constraints = "deploy:\n      placement:\n        constraints: ";
    let anchor = "x-list: &list\n  - a\nx-common: &common\n  init: true\nservices:\n  web:\n    ";
    for (text, wanted) in [
        (
            format!("{web}{constraints}[node.labels.disk != ‸]\n"),
            &["node.labels.disk != hdd", "node.labels.disk != ssd"][..],
        ),
        (format!("{web}{constraints}[node.labels.disk != ‸"), &["node.labels.disk != hdd"]),
        (
            format!("{web}{constraints}\n          - node.role != ‸\n"),
            &["node.role != manager", "node.role != worker"],
        ),
        (
            "services:\n  db:\n    image: postgres:17\n    secrets: [db_password]\n    environment:\n      \
             POSTGRES_PASSWORD_FILE: ‸\nsecrets: {db_password: {external: true}}\n"
                .to_owned(),
            &["/run/secrets/db_password"],
        ),
        (
            "services:\n  db:\n    image: postgres:17\n    environment:\n      \
             - POSTGRES_PASSWORD_FILE=‸\nsecrets: {db_password: {external: true}}\n"
                .to_owned(),
            &["POSTGRES_PASSWORD_FILE=/run/secrets/db_password"],
        ),
        (
            format!(
                "{web}networks: [b]\n    environment:\n      DB_HOST: ‸\n  db:\n    image: \
                 postgres:17\n    networks: [b]\n  far:\n    image: nginx:1.27\nnetworks: {{b: {{}}}}\n"
            ),
            &["db"],
        ),
        (
            format!(
                "{web}environment:\n      - DATABASE_URL=‸\n  db:\n    image: postgres:17\n"
            ),
            &["DATABASE_URL=postgres://db:5432"],
        ),
        (
            format!(
                "{web}environment:\n      DATABASE_URL: postgres://u:p@‸\n  db:\n    image: postgres:17\n"
            ),
            &["postgres://u:p@db:5432"],
        ),
        (format!("{anchor}<<: ‸\n    image: nginx:1.27\n"), &["*common"]),
        (format!("{anchor}<<: *‸\n    image: nginx:1.27\n"), &["*common"]),
        (format!("{anchor}<<: [‸]\n    image: nginx:1.27\n"), &["*common"]),
        (
            "services:\n  web:\n    image: ‸\n".to_owned(),
            &["registry.example.com/shop/api:1.4", "postgres:19", "nginx"],
        ),
        ("services:\n  web:\n    image: post‸\n".to_owned(), &["postgres:19"]),
        (
            "services:\n  web:\n    image: postgres:‸\n".to_owned(),
            &["postgres:19", "postgres:18", "postgres:17", "postgres:16"],
        ),
        (
            format!("{web}deploy:\n      labels:\n        - traefik.‸\n"),
            &[
                "traefik.enable",
                "traefik.http.routers.web.rule",
                "traefik.http.services.web.loadbalancer.server.port",
                "traefik.http.middlewares.web.stripprefix.prefixes",
            ],
        ),
        (
            format!("{web}deploy:\n      labels:\n        traefik.http.routers.api.‸\n"),
            &["traefik.http.routers.api.rule", "traefik.http.routers.api.tls.certresolver"],
        ),
        (format!("{web}labels:\n      - traefik.‸\n"), &["traefik.enable"]),
        (
            "services:\n  t:\n    image: traefik:3\n    command:\n      - --prov‸\n".to_owned(),
            &["--providers.swarm", "--providers.swarm.exposedbydefault"],
        ),
        (
            "services:\n  t:\n    image: traefik:3\n    command: [--entrypoints.websecure.‸]\n".to_owned(),
            &["--entrypoints.websecure.address"],
        ),
        (format!("{web}volumes:\n      - ./‸\n"), &["./conf/", "./web.env"]),
        (format!("{web}volumes:\n      - ./conf/‸\n"), &["./conf/web.conf"]),
        (format!("{web}env_file: ./‸\n"), &["./web.env"]),
        (
            "services:\n  r:\n    image: rabbitmq:4\n    environment:\n      RABBIT‸\n".to_owned(),
            &["RABBITMQ_DEFAULT_USER", "RABBITMQ_DEFAULT_PASS"],
        ),
        (format!("{web}environment:\n      NGINX_‸\n"), &["NGINX_ENVSUBST_TEMPLATE_DIR"]),
        (format!("{web}environment:\n      - NGINX_‸\n"), &["NGINX_ENVSUBST_TEMPLATE_DIR="]),
    ] {
        let (_, items) = offered(&mut client, &uri, &text);
        let labels: Vec<_> = items.iter().map(|it| it["label"].as_str().unwrap()).collect();
        for label in wanted {
            assert!(labels.contains(label), "{label} is not offered in {text}: {labels:?}");
        }
        let others = ["far", "*list", "node.labels.disk == hdd"];
        assert!(!others.iter().any(|it| labels.contains(it)), "{text}: {labels:?}");
    }
}

#[test]
fn completions_add_the_declarations_they_need() {
    let (_folder, mut client, uri) = editor();
    for (text, label, wanted) in [
        (
            "services:\n  db:\n    image: postgres:17\n    environment:\n      \
             POSTGRES_PASSWORD_FILE: ‸\nsecrets: {db_password: {external: true}}\n",
            "/run/secrets/db_password",
            "services:\n  db:\n    image: postgres:17\n    environment:\n      \
             POSTGRES_PASSWORD_FILE: /run/secrets/db_password\n    secrets:\n      - db_password\n\
             secrets: {db_password: {external: true}}\n",
        ),
        (
            "services:\n  web:\n    image: nginx:1.27\n    deploy:\n      labels:\n        traefik.en‸\n",
            "traefik.enable",
            "services:\n  web:\n    image: nginx:1.27\n    deploy:\n      labels:\n        \
             traefik.enable: \"true\"\n",
        ),
        (
            "services:\n  t:\n    image: traefik:3\n    command:\n      - --providers.swarm.net‸\n",
            "--providers.swarm.network",
            "services:\n  t:\n    image: traefik:3\n    command:\n      - --providers.swarm.network=\n",
        ),
    ] {
        let (text, items) = offered(&mut client, &uri, text);
        let item = items.iter().find(|it| it["label"] == label);
        let item = item.unwrap_or_else(|| panic!("{label} is not offered in {text}: {items:?}"));
        let also = item["additionalTextEdits"].as_array().cloned().unwrap_or_default();
        let edits: Vec<_> = [item["textEdit"].clone()].into_iter().chain(also).collect();
        assert_eq!(applied(&text, &json!(edits)), wanted, "{label}");
    }
}
