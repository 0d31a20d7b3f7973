//! Tests of definition, references and rename for the hosts that lead to a service.

use serde_json::{Value, json};

use super::client::{applied, split};
use super::{Client, Repository};

const SHOP: &str = r#"x-env: &env
  DATABASE_URL: postgres://db:secret@db:5432/db
services:
  db:
    image: postgres:17
    networks:
      default: {aliases: [primary]}
      shared:
  api:
    image: api:1
    environment: *env
    env_file: api.env
  worker:
    image: api:1
    environment: *env
    command: ["work", "--host", "shop_db"]
  report:
    image: report:1
    environment:
      - "NODES_URL=http://tasks.db:9187"
      - PRIMARY_HOST=primary
      - CLOUD_HOST=db.example.org
      - POSTGRES_USER=db
  proxy:
    image: nginx:1.27
    configs: [{source: nginx, target: /etc/nginx/conf.d/default.conf}]
networks:
  shared: {external: true}
configs:
  nginx: {file: ./nginx.conf}
"#;
const BLOG: &str = "\
services:
  web:
    image: blog:1
    environment: {DB_HOST: shop_db}
    networks: [shared]
networks:
  shared: {external: true}
";
const FILES: [(&str, &str); 5] = [
    ("shop.yml", SHOP),
    ("blog.yml", BLOG),
    ("api.env", "REPLICA_HOST=db\n"),
    ("nginx.conf", "server {\n  location / { proxy_pass http://api:8080; }\n}\n"),
    ("deploy.sh", "docker stack deploy -c shop.yml shop\ndocker stack deploy -c blog.yml blog\n"),
];

fn editor() -> (Repository, Client) {
    let folder = Repository::with(&FILES);
    let mut client = Client::in_folder(&folder);
    for (name, text) in &FILES[..2] {
        client.open(&folder.uri(name), text);
    }
    (folder, client)
}

fn text_of(file: &str) -> &'static str {
    FILES.iter().find(|it| it.0 == file).unwrap().1
}

/// Returns the parameters of a request at the `‸` in `marked`, which is a part of the file.
fn at(folder: &Repository, file: &str, marked: &str) -> Value {
    let (_, position) = split(&text_of(file).replacen(&marked.replace('‸', ""), marked, 1));
    json!({
        "textDocument": { "uri": folder.uri(file) },
        "position": position,
        "context": { "includeDeclaration": false },
        "newName": "store",
    })
}

/// Returns each location as `FILE:LINE TEXT`.
fn places(locations: &Value) -> Vec<String> {
    let place = |it: &Value| {
        let file = it["uri"].as_str().unwrap().rsplit('/').next().unwrap();
        let number = |end: &str, key: &str| it["range"][end][key].as_u64().unwrap() as usize;
        let line = text_of(file).lines().nth(number("start", "line")).unwrap();
        let text = &line[number("start", "character")..number("end", "character")];
        format!("{file}:{} {text}", number("start", "line") + 1)
    };
    locations.as_array().unwrap().iter().map(place).collect()
}

#[test]
fn a_host_leads_to_its_service() {
    let (folder, mut client) = editor();
    for (file, marked, expected) in [
        ("shop.yml", "@d‸b:5432", &["shop.yml:4 db"][..]),
        ("shop.yml", "\"sh‸op_db", &["shop.yml:4 db"]),
        ("shop.yml", "ta‸sks.db", &["shop.yml:4 db"]),
        ("shop.yml", "=prim‸ary", &["shop.yml:4 db"]),
        ("blog.yml", "shop_d‸b", &["shop.yml:4 db"]),
        ("shop.yml", "//d‸b:secret", &[]),
        ("shop.yml", "d‸b.example.org", &[]),
        ("shop.yml", "USER=d‸b", &[]),
    ] {
        let found = client.ask("textDocument/definition", at(&folder, file, marked));
        assert_eq!(places(&found), expected, "{marked}");
    }
}

#[test]
fn references_are_the_callers_in_all_files_and_stacks() {
    let (folder, mut client) = editor();
    let expected = [
        "api.env:1 db",
        "blog.yml:4 shop_db",
        "shop.yml:2 db",
        "shop.yml:16 shop_db",
        "shop.yml:20 tasks.db",
        "shop.yml:21 primary",
    ];
    for (file, marked) in
        [("shop.yml", "  d‸b:\n"), ("shop.yml", "=prim‸ary"), ("blog.yml", "shop_d‸b")]
    {
        let found = client.ask("textDocument/references", at(&folder, file, marked));
        assert_eq!(places(&found), expected, "{marked}");
    }
    let found = client.ask("textDocument/references", at(&folder, "shop.yml", "  a‸pi:\n"));
    assert_eq!(places(&found), ["nginx.conf:2 api"]);
}

#[test]
fn renaming_a_service_renames_its_hosts_and_names_those_that_remain() {
    let (folder, mut client) = editor();
    let expected = SHOP
        .replace("  db:\n", "  store:\n")
        .replace("@db:", "@store:")
        .replace("shop_db", "shop_store")
        .replace("tasks.db", "tasks.store");
    for marked in ["  d‸b:\n", "tasks.d‸b"] {
        let edit = client.ask("textDocument/rename", at(&folder, "shop.yml", marked));
        assert_eq!(edit["changes"].as_object().unwrap().len(), 1);
        assert_eq!(applied(SHOP, &edit["changes"][folder.uri("shop.yml")]), expected, "{marked}");
    }
    let message = client.wait_for("window/showMessage").to_string();
    assert!(message.contains("api.env:1 and blog.yml:4"), "{message}");
}

#[test]
fn aliases_and_services_of_other_stacks_cannot_be_renamed_at_a_host() {
    let (folder, mut client) = editor();
    for (file, marked) in [("shop.yml", "=prim‸ary"), ("blog.yml", "shop_d‸b")] {
        assert_eq!(
            client.ask("textDocument/prepareRename", at(&folder, file, marked)),
            Value::Null
        );
    }
    let found = client.ask("textDocument/prepareRename", at(&folder, "shop.yml", "shop_d‸b"));
    assert_eq!(found["placeholder"], "db");
}

#[test]
fn a_host_that_another_service_also_answers_to_is_not_renamed() {
    let stack = "\
services:
  d‸b: {image: 'postgres:17'}
  standby: {image: 'postgres:17', networks: {default: {aliases: [db]}}}
  api: {image: 'api:1', environment: {DB_HOST: db}}
";
    let (text, position) = split(stack);
    let (_folder, mut client, uri) = super::editor(&text);
    let params =
        json!({ "textDocument": { "uri": uri }, "position": position, "newName": "store" });
    let edit = client.ask("textDocument/rename", params);
    assert_eq!(applied(&text, &edit["changes"][&uri]), text.replace("  db:", "  store:"));
}
