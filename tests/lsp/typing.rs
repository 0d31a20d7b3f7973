//! Types files one key at a time, and checks the completions and findings along the way.

use serde_json::{Value, json};

use super::client::{pulling, short};
use super::{Client, Repository, lens};
use crate::support::{expect_file, read, root};

/// Marks a position at which the editor requests completions.
const PAUSE: char = '‸';

/// The maximum number of labels in the transcript.
const MAX_LABELS: usize = 10;

const SETTINGS: &str = "\
nodes = \"nodes.yml\"

[[stacks]]
name = \"shop\"
files = [\"stack.yml\"]
env-files = [\"shop.env\"]
";
const NODES: &str = "\
nodes:
  m1: {role: manager, labels: {zone: a}}
  w1: {role: worker, labels: {zone: a, disk: ssd}}
  w2: {role: worker, labels: {zone: b, disk: hdd}}
";

fn folder() -> Repository {
    Repository::with(&[
        ("swarm-plan.toml", SETTINGS),
        ("nodes.yml", NODES),
        ("shop.env", "LOG_LEVEL=info\nDOMAIN=shop.example\n"),
        ("app.conf", ""),
        ("conf.d/a.conf", ""),
    ])
}

fn editor(folder: &Repository, snippets: bool) -> Client {
    let item = json!({ "snippetSupport": snippets });
    let capabilities = json!({ "textDocument": { "completion": { "completionItem": item } } });
    Client::typing(folder, capabilities)
}

#[test]
fn completions_while_typing_match_the_transcript() {
    let folder = folder();
    let mut client = editor(&folder, true);
    let uri = folder.uri("stack.yml");
    client.open(&uri, "");
    let script = read(&root().join("fixtures/lsp/typing.yml"));
    let (mut line, mut column, mut typed) = (0_u32, 0_u32, String::new());
    let mut transcript = String::new();
    let mut keystrokes = 0;
    for c in script.chars() {
        if c == PAUSE {
            let at = json!({ "line": line, "character": column });
            let offered = completions(&mut client, &uri, at);
            let own = typed.lines().last().filter(|_| !typed.ends_with('\n')).unwrap_or("");
            transcript += &format!("{:>3} {own}{PAUSE}\n", line + 1);
            transcript += &format!("    {}\n", shown(&filtered(&offered, own)));
            continue;
        }
        let at = json!({ "line": line, "character": column });
        let text = c.to_string();
        client.change(&uri, &json!([{ "range": { "start": at, "end": at }, "text": text }]));
        typed.push(c);
        keystrokes += 1;
        (line, column) = if c == '\n' { (line + 1, 0) } else { (line, column + 1) };
    }
    assert!(keystrokes >= 150, "{keystrokes}");
    expect_file("fixtures/lsp/typing.txt", &transcript);
    assert_eq!(client.shut_down().code(), Some(0));
}

fn completions(client: &mut Client, uri: &str, at: Value) -> Vec<Value> {
    let params = json!({ "textDocument": { "uri": uri }, "position": at });
    let answer = client.ask("textDocument/completion", params);
    let mut items = answer["items"].as_array().unwrap().clone();
    items.sort_by_key(|it| it["sortText"].as_str().unwrap().to_owned());
    items
}

/// Filters items as an editor does: the typed word must be a subsequence of the item's text.
fn filtered(items: &[Value], line: &str) -> Vec<Value> {
    let fits = |item: &&Value| {
        let start = item["textEdit"]["range"]["start"]["character"].as_u64().unwrap() as usize;
        let text = item["filterText"].as_str().or(item["label"].as_str()).unwrap().to_lowercase();
        let mut rest = text.chars();
        let word: String = line.chars().skip(start).collect();
        word.to_lowercase().chars().all(|c| rest.any(|own| own == c))
    };
    items.iter().filter(fits).cloned().collect()
}

fn shown(items: &[Value]) -> String {
    let labels: Vec<_> =
        items.iter().map(|it| it["label"].as_str().unwrap()).take(MAX_LABELS).collect();
    let more = items.len().saturating_sub(MAX_LABELS);
    // The number of rules keeps growing, so do not record it.
    let more = match more {
        0 => String::new(),
        1..100 => format!(" … {more} more"),
        _ => " … and many more".to_owned(),
    };
    if labels.is_empty() { "nothing".to_owned() } else { labels.join(" | ") + &more }
}

/// Returns the text after accepting the first completion with `label` at the mark.
fn taken(client: &mut Client, uri: &str, text: &str, label: &str) -> String {
    let offset = text.find(PAUSE).unwrap();
    let plain = text.replace(PAUSE, "");
    client.replace(uri, &plain);
    let line = text[..offset].matches('\n').count();
    let start = text[..offset].rfind('\n').map_or(0, |it| it + 1);
    let at = json!({ "line": line, "character": offset - start });
    let items = completions(client, uri, at);
    let item = items.iter().find(|it| it["label"] == label);
    let item =
        item.unwrap_or_else(|| panic!("{label} is not offered in {text}: {}", shown(&items)));
    let range = &item["textEdit"]["range"];
    let column = |end: &str| start + range[end]["character"].as_u64().unwrap() as usize;
    assert_eq!(range["start"]["line"], json!(line), "an edit of one line");
    let new = item["textEdit"]["newText"].as_str().unwrap();
    let indent = plain[start..].len() - plain[start..].trim_start_matches(' ').len();
    let new = if item["insertTextMode"] == 2 {
        new.replace('\n', &format!("\n{}", " ".repeat(indent)))
    } else {
        new.to_owned()
    };
    format!("{}{new}{}", &plain[..column("start")], &plain[column("end")..])
}

#[test]
fn accepted_completions_are_inserted_correctly() {
    let folder = folder();
    for (snippets, text, label, after) in [
        (true, "ser‸", "services", "services:\n  ${1:web}:\n    image: $0"),
        (false, "ser‸", "services", "services:"),
        (true, "services:\n  a:\n    im‸", "image", "services:\n  a:\n    image: $0"),
        (true, "services:\n  a:\n    im‸age: x\n", "image", "services:\n  a:\n    image: x\n"),
        (true, "services:\n  a:\n    ‸", "ports", "services:\n  a:\n    ports:\n      - $0"),
        (
            true,
            "services:\n  a:\n    deploy:\n      mode: gl‸",
            "global",
            "services:\n  a:\n    deploy:\n      mode: global",
        ),
        (
            true,
            "services:\n  a:\n    networks:\n      ‸\nnetworks: {b: {}}\n",
            "- b",
            "services:\n  a:\n    networks:\n      - b\nnetworks: {b: {}}\n",
        ),
        (
            true,
            "services:\n  a:\n    networks: [‸]\nnetworks: {b: {}}\n",
            "b",
            "services:\n  a:\n    networks: [b]\nnetworks: {b: {}}\n",
        ),
        (
            true,
            "services:\n  a:\n    environment:\n      X: \"${‸}\"\n",
            "DOMAIN",
            "services:\n  a:\n    environment:\n      X: \"${DOMAIN}\"\n",
        ),
        (
            true,
            "services:\n  a:\n    image: postgres:16\n    environment:\n      POST‸\n",
            "POSTGRES_PASSWORD_FILE",
            "services:\n  a:\n    image: postgres:16\n    environment:\n      \
             POSTGRES_PASSWORD_FILE: /run/secrets/\n",
        ),
        (
            true,
            "services:\n  a:\n    deploy:\n      placement:\n        constraints: [node.hostname ‸]\n",
            "node.hostname == w1",
            "services:\n  a:\n    deploy:\n      placement:\n        \
             constraints: [node.hostname == w1]\n",
        ),
    ] {
        let mut client = editor(&folder, snippets);
        let uri = folder.uri("stack.yml");
        client.open(&uri, "");
        assert_eq!(taken(&mut client, &uri, text, label), after, "{text}");
    }
}

#[test]
fn an_unfinished_ignore_comment_gets_the_rule_of_its_line_first() {
    let line = "    image: example/web:latest # swarm-plan: ignore[";
    let (_folder, mut client, uri) = super::editor(&format!("services:\n  web:\n{line}"));
    let items = completions(&mut client, &uri, json!({ "line": 2, "character": line.len() }));
    assert_eq!(items[0]["label"], "image-latest-tag");
    assert_ne!(items[1]["label"], "malformed-ignore");
}

#[test]
fn documentation_is_added_on_resolve() {
    let folder = folder();
    let mut client = editor(&folder, true);
    let uri = folder.uri("stack.yml");
    client.open(&uri, "services:\n  a:\n    \n");
    let items = completions(&mut client, &uri, json!({ "line": 2, "character": 4 }));
    let of = |label: &str| items.iter().find(|it| it["label"] == label).unwrap().clone();
    assert!(of("deploy").get("documentation").is_none());
    let resolved = client.ask("completionItem/resolve", of("deploy"));
    assert!(resolved["documentation"]["value"].as_str().unwrap().contains("How Swarm runs"));
    let dead = of("container_name");
    assert_eq!(dead["tags"], json!([1]), "{dead}");
    let resolved = client.ask("completionItem/resolve", dead);
    assert!(resolved["documentation"]["value"].as_str().unwrap().contains("Ignored: Swarm"));
    // Keys that Swarm uses come first.
    let place = |label: &str| items.iter().position(|it| it["label"] == label).unwrap();
    assert!(place("image") < place("container_name"));
}

/// Seven services, each with one finding that is not an error from Docker.
const SEVEN: &str = "\
services:
  one:
    image: nginx:latest
    networks: [front]
  two:
    image: nginx:1.27
    container_name: two
  three:
    image: nginx
  four:
    image: nginx:latest
  five:
    image: nginx:latest
  six:
    image: nginx:1.27
    container_name: six
  seven:
    image: nginx
networks:
  front:
";

/// The service that is typed in before the service `four`.
const SERVICE: &str = "  api:
    image: registry.example.com/api:1.4
    command: [\"serve\", \"--port\", \"8080\"]
    environment:
      LOG_LEVEL: 'info'
    networks: [front]
    healthcheck:
      test: [\"CMD\", \"true\"]
    deploy:
      replicas: 2
";

/// Simulates a user who is typing in an editor.
struct Typist {
    text: String,
    at: usize,
    /// Whether the editor closes brackets and quotes itself.
    closes: bool,
}

impl Typist {
    /// Types a key and returns the change, or `None` if the editor only moves the cursor.
    fn press(&mut self, key: char) -> Option<Value> {
        let pairs = [('[', ']'), ('{', '}'), ('"', '"'), ('\'', '\'')];
        let closed = pairs.iter().find(|it| self.closes && it.0 == key);
        let at = self.at;
        self.at += 1;
        if self.closes && self.text[at..].starts_with(key) && pairs.iter().any(|it| it.1 == key) {
            return None;
        }
        let new = closed.map_or(key.to_string(), |it| format!("{key}{}", it.1));
        let line = self.text[..at].matches('\n').count();
        let column = at - self.text[..at].rfind('\n').map_or(0, |it| it + 1);
        self.text.insert_str(at, &new);
        let position = json!({ "line": line, "character": column });
        Some(json!([{ "range": { "start": position, "end": position }, "text": new }]))
    }
}

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_typing_a_service_keeps_other_findings_and_lenses() {
    for (closes, pauses) in [(false, false), (false, true), (true, true)] {
        let folder = lens::repository(&[("stack.yml", &SEVEN.replace("nginx", "httpd"))]);
        let mut client = if pauses {
            Client::with(&folder, pulling()).0
        } else {
            Client::typing(&folder, pulling())
        };
        let uri = folder.uri("stack.yml");
        client.open(&uri, SEVEN);
        let findings = |client: &mut Client| -> Vec<String> {
            let params = json!({ "textDocument": { "uri": uri } });
            let report = client.ask("textDocument/diagnostic", params);
            report["items"].as_array().unwrap().iter().map(short).collect()
        };
        // Findings after the inserted lines move down with the text.
        let place = SEVEN.find("  four:").unwrap();
        let first = SEVEN[..place].matches('\n').count();
        let moved = |all: &[String], by: usize| -> Vec<String> {
            let line = |finding: &String| {
                let (line, rest) = finding.split_once([' ', ':']).unwrap();
                let line: usize = line.parse().unwrap();
                format!(
                    "{}{}",
                    if line < first { line } else { line + by },
                    &finding[finding.len() - rest.len() - 1..]
                )
            };
            all.iter().map(line).collect()
        };
        let (found, initial_lenses) = (findings(&mut client), lens::lenses(&mut client, &uri));
        assert_eq!((found.len(), initial_lenses.len()), (7, 7), "{found:?} {initial_lenses:?}");
        let mut typist = Typist { text: SEVEN.to_owned(), at: place, closes };
        // Open an empty line to type in.
        typist.text.insert(place, '\n');
        client.replace(&uri, &typist.text);
        let mut has_own = false;
        for key in SERVICE.trim_end().chars() {
            let Some(change) = typist.press(key) else { continue };
            client.change(&uri, &change);
            let by = typist.text.matches('\n').count() - SEVEN.matches('\n').count();
            let now = findings(&mut client);
            for finding in moved(&found, by) {
                assert!(
                    now.contains(&finding),
                    "no {finding} in {now:?} after\n{}",
                    &typist.text[place..typist.at]
                );
            }
            let now = lens::lenses(&mut client, &uri);
            let others = moved(&initial_lenses, by);
            let own = now.iter().filter(|it| !others.contains(it)).count();
            assert!(
                now.len() == 7 + own && own <= 1 && (own == 1 || !has_own),
                "{now:?} after\n{}",
                &typist.text[place..typist.at]
            );
            has_own |= own == 1;
        }
        assert!(has_own);
    }
}

/// Lines of which some prefix is invalid YAML or hides the lines that follow.
const BROKEN: [&str; 12] = [
    "    comm",
    "    command: \"run x",
    "    command: [a",
    "    command: {a",
    "     bad: 1",
    "\tfoo: 1",
    "    labels: *unknown",
    "    labels: @x",
    "    comm:run",
    "    }",
    "bad:",
    "- x",
];

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_a_broken_line_hides_nothing_elsewhere() {
    let folder = lens::repository(&[("stack.yml", &SEVEN.replace("nginx", "httpd"))]);
    let (mut client, _) = Client::with(&folder, pulling());
    let uri = folder.uri("stack.yml");
    client.open(&uri, SEVEN);
    let findings = |client: &mut Client| -> Vec<Value> {
        let report =
            client.ask("textDocument/diagnostic", json!({ "textDocument": { "uri": uri } }));
        report["items"].as_array().unwrap().clone()
    };
    let (found, initial_lenses) = (findings(&mut client), lens::lenses(&mut client, &uri));
    for above in ["  two:\n    image: nginx:1.27\n", "services:\n"] {
        let place = SEVEN.find(above).unwrap() + above.len();
        let first = SEVEN[..place].matches('\n').count() as u64;
        for line in BROKEN {
            for end in 1..=line.len() {
                let text = format!("{}{}\n{}", &SEVEN[..place], &line[..end], &SEVEN[place..]);
                client.replace(&uri, &text);
                let now = findings(&mut client);
                let moved = |finding: &Value| {
                    let line = finding["range"]["start"]["line"].as_u64().unwrap();
                    (finding["code"].clone(), line + u64::from(line >= first))
                };
                let is_there = |finding: &Value| {
                    now.iter().any(|own| {
                        (own["code"].clone(), own["range"]["start"]["line"].as_u64().unwrap())
                            == moved(finding)
                    })
                };
                assert!(found.iter().all(is_there), "{now:#?} after {:?}", &line[..end]);
                // The broken line can itself look like a service.
                let more = lens::lenses(&mut client, &uri).len() - initial_lenses.len();
                assert!(more <= 1, "{more} more lenses after {:?}", &line[..end]);
            }
            client.replace(&uri, SEVEN);
        }
    }
}
