//! Checks that renaming changes only the name, by comparing the specs before and after.

use serde_json::{Value, json};

use super::client::{applied, split};
use super::{Client, Repository};
use crate::support::Case;

const ONE: &str = "\
x-labels: &anchone {a: b}
services:
  svcone:
    image: nginx:1.27
    labels: *anchone
    networks: [netone, other]
    secrets:
      - secone
      - source: secone
        target: again
    configs: [{source: conone, target: /etc/shop}]
    volumes:
      - \"volone:/srv:ro\"
      - {type: volume, source: volone, target: /mnt}
    environment:
      TOKEN_FILE: /run/secrets/secone
  db:
    image: postgres:17
    networks:
      netone: {aliases: [database]}
    depends_on: [svcone]
";
const OTHER: &str = "\
services: {}
networks: {netone: {}, other: {}}
volumes:
  volone:
secrets:
  secone: {external: true}
configs:
  'conone': {external: true}
";

fn specs(files: &[(String, String)]) -> Value {
    let case = Case { files: files.to_vec(), ..Case::default() };
    serde_json::to_value(case.check().analysis.specs).unwrap()
}

#[test]
fn nothing_else_in_the_stack_changes() {
    let settings = "[[stacks]]\nname = \"shop\"\nfiles = [\"stack.yml\", \"override.yml\"]\n";
    let folder = Repository::with(&[("swarm-plan.toml", settings), ("stack.yml", ONE)]);
    folder.write("override.yml", OTHER);
    let mut client = Client::in_folder(&folder);
    let texts = [("stack.yml", ONE), ("override.yml", OTHER)];
    for (name, text) in texts {
        client.open(&folder.uri(name), text);
    }
    let files: Vec<(String, String)> =
        texts.iter().map(|it| (it.0.to_owned(), it.1.to_owned())).collect();
    let before = specs(&files).to_string();
    for name in ["svcone", "netone", "secone", "conone", "volone", "anchone"] {
        let (_, at) = split(&ONE.replacen(name, &format!("‸{name}"), 1));
        let params = json!({
            "textDocument": { "uri": folder.uri("stack.yml") }, "position": at, "newName": "fresh",
        });
        let edit = client.ask("textDocument/rename", params);
        let after: Vec<(String, String)> = texts
            .iter()
            .map(|(file, text)| match &edit["changes"][folder.uri(file)] {
                Value::Null => ((*file).to_owned(), (*text).to_owned()),
                edits => ((*file).to_owned(), applied(text, edits)),
            })
            .collect();
        let all = format!("{}{}", after[0].1, after[1].1);
        // A volume and an external object keep their names in the swarm.
        let is_kept = ["secone", "conone", "volone"].contains(&name);
        assert_eq!(all.matches(name).count(), usize::from(is_kept), "{all}");
        let wanted = match name {
            "secone" => before
                .replace("/secone", "/fresh")
                .replace(r#""Name":"secone""#, r#""Name":"fresh""#),
            _ if is_kept => before.clone(),
            _ => before.replace(name, "fresh"),
        };
        assert_eq!(specs(&after), serde_json::from_str::<Value>(&wanted).unwrap(), "{name}");
    }
}
