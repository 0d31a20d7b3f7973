//! Tests of which strings of a running spec are hidden, and which values count as lost.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::cluster::running::DeployedState;
use crate::stack::placeholder::Placeholders;
use crate::stack::running_text::{RunningTexts, WrittenTexts};
use crate::swarm::spec::{ServiceSpec, Specs};

/// Returns a stack with one service, whose container has these fields.
fn specs(container: &Value) -> Specs {
    let spec = json!({"Name": "shop_web", "TaskTemplate": {"ContainerSpec": container}});
    let spec: ServiceSpec = serde_json::from_value(spec).expect("a spec");
    Specs::of_services([("web".to_owned(), spec)].into())
}

fn command(text: &str) -> Value {
    json!({"Args": text.split(' ').collect::<Vec<_>>()})
}

fn label(text: &str) -> Value {
    json!({"Labels": {"hook": text}})
}

/// Matches the `running` container with `today`'s, and with those of some `commits`. With `is_emptied`, the deploy sends
/// an empty `TOKEN`.
fn texts(today: &Value, commits: &[Value], running: &Value, is_emptied: bool) -> RunningTexts {
    let mut unknown = Placeholders::default();
    unknown.extend(&["TOKEN".to_owned(), "HOST".to_owned()]);
    let sent = today.to_string().replace("${TOKEN}", if is_emptied { "" } else { "${TOKEN}" });
    let sent = specs(&serde_json::from_str(&sent).expect("JSON"));
    let swarm = DeployedState::of_specs("swarm", &specs(running), &|_| true);

    let mut texts = RunningTexts::new("shop", &sent, &unknown, &swarm);
    let emptied = is_emptied.then(|| "TOKEN".to_owned()).into_iter().collect();
    texts.set_files(WrittenTexts::new(&specs(today), &unknown), emptied);
    for commit in commits {
        texts.add_commit(&WrittenTexts::new(&specs(commit), &unknown), || &[]);
    }
    texts
}

fn secrets(today: &Value, commits: &[Value], running: &Value) -> Vec<String> {
    let masked = BTreeSet::from(["n3w-value"]);
    texts(today, commits, running, false).secrets(&masked).into_iter().collect()
}

#[test]
fn the_place_of_a_secret_in_todays_files_is_hidden_whatever_the_commit_has() {
    for (today, running, expected) in [
        (label("${TOKEN}"), label("otter lamp"), &["otter lamp"][..]),
        (label("${HOST}"), label("otter"), &[]),
        (label("/hook/n3w-value/in"), label("/hook/otter/in"), &["otter"]),
        (label("${HOST}:${TOKEN}@é"), label("db:ott:er@é"), &["ott:er"]),
        (label("Host(b) Path(/${TOKEN}) && x"), label("Host(a) Path(/otter) && y"), &["otter"]),
        (label("Host(a) Path(/${TOKEN})"), label("Host(a)"), &[]),
        (command("-v --key=${TOKEN}"), command("--key=otter --keep a"), &["otter"]),
        (command("to b --key ${TOKEN}"), command("to a --key otter"), &["otter"]),
        (command("to b --key ${TOKEN}"), command("to a"), &[]),
        (json!({"Env": ["A=1", "B=${TOKEN}"]}), json!({"Env": ["B=otter"]}), &["otter"]),
        (json!({"Image": "web:${TOKEN}"}), json!({"Image": "web:otter"}), &[]),
    ] {
        let commits = [running.clone()];
        assert_eq!(secrets(&today, &commits, &running), expected, "{today} and {running}");
    }
}

#[test]
fn the_running_commit_says_which_words_are_secret() {
    for (today, commit, running, expected) in [
        ("join", "join ${TOKEN} fast", "join otter fast", &["otter"][..]),
        ("join", "join ${HOST} fast", "join otter fast", &[]),
        ("join ${HOST}", "join ${TOKEN}", "join otter", &["otter"]),
        ("join ${TOKEN}", "join --slow ${TOKEN} twice", "join --slow otter twice", &["otter"]),
        ("join", "join ${HOST} ${TOKEN}", "join otter", &["otter"]),
    ] {
        let found = secrets(&command(today), &[command(commit)], &command(running));
        assert_eq!(found, expected, "{commit} and {running}");
    }
}

#[test]
fn a_value_is_lost_only_if_its_place_is_certain() {
    let moved = json!({"Env": ["KEY=${TOKEN}"], "Args": ["join"]});
    for (today, commit, running, expected) in [
        (command("join ${TOKEN}"), None, command("join otter"), Some("otter")),
        (command("join ${TOKEN}"), None, command("join --slow"), None),
        (command("join b ${TOKEN}"), None, command("join a otter"), None),
        (
            command("join b ${TOKEN}"),
            Some("join a ${TOKEN}"),
            command("join a otter"),
            Some("otter"),
        ),
        (command("join ${TOKEN}"), Some("join now ${TOKEN}"), command("join now"), None),
        (moved, Some("join ${TOKEN}"), command("join otter"), Some("otter")),
        (label("redis://:${TOKEN}@db/1"), None, label("redis://:otter@db/0"), Some("otter")),
        (label("redis://:${TOKEN}@db/1"), None, label("redis://:@db/0"), None),
        (label("redis://:${TOKEN}@db/1"), None, label("redis://db/0"), None),
    ] {
        let texts = texts(&today, &Vec::from_iter(commit.map(command)), &running, true);
        assert_eq!(texts.lost_values("TOKEN").next(), expected, "{today} and {running}");
    }
}
