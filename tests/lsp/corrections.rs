//! Tests for preferred quick fixes, which an editor applies with its Auto Fix command.

use serde_json::{Value, json};

use super::client::{applied, split};
use super::{Client, editor};

/// Returns the text without its `‸`, and the quick fixes at that position.
fn offered(client: &mut Client, uri: &str, text: &str) -> (String, Vec<Value>) {
    let (text, at) = split(text);
    client.replace(uri, &text);
    let shown = client.findings(uri);
    let context = json!({ "diagnostics": shown, "only": ["quickfix"] });
    let range = json!({ "start": at, "end": at });
    let params = json!({ "textDocument": { "uri": uri }, "range": range, "context": context });
    let actions = client.ask("textDocument/codeAction", params);
    (text, actions.as_array().unwrap().clone())
}

/// Asserts that each input has exactly one preferred fix, with the expected title and result.
fn corrected(cases: &[(&str, &str, &str)]) {
    let (_folder, mut client, uri) = editor("");
    for (text, title, wanted) in cases {
        let (text, actions) = offered(&mut client, &uri, text);
        let preferred: Vec<_> = actions.iter().filter(|it| it["isPreferred"] == true).collect();
        assert_eq!(preferred.len(), 1, "{text}: {actions:#?}");
        assert_eq!(preferred[0]["title"], *title, "{text}");
        assert_eq!(applied(&text, &preferred[0]["edit"]["changes"][&uri]), *wanted, "{title}");
        assert_eq!(preferred[0]["diagnostics"].as_array().unwrap().len(), 1, "{title}");
    }
}

#[test]
fn syntax_errors_can_be_fixed_but_not_ignored() {
    corrected(&[
        (
            "services:\n  web:\n    image: nginx:1.27\n    command: ‸\"run\n    privileged: yes\n",
            "Close the quote",
            "services:\n  web:\n    image: nginx:1.27\n    command: \"run\"\n    privileged: yes\n",
        ),
        (
            "services:\n  web:\n    image: nginx:1.27\n     ‸command: run\n",
            "Indent the line with 4 spaces",
            "services:\n  web:\n    image: nginx:1.27\n    command: run\n",
        ),
        (
            "services:\n  web:\n    image: nginx:1.27\n    ‸comm:run\n    init: true\n",
            "Add a space after the colon",
            "services:\n  web:\n    image: nginx:1.27\n    comm: run\n    init: true\n",
        ),
        (
            "services:\n  web:\n    image: nginx:1.27\n‸\tinit: true\n    command: run\n",
            "Replace the tabs with spaces",
            "services:\n  web:\n    image: nginx:1.27\n    init: true\n    command: run\n",
        ),
        (
            "services:\n  web:\n    image: nginx:1.27\n    ‸depl\n    init: true\n",
            "Add a colon",
            "services:\n  web:\n    image: nginx:1.27\n    depl:\n    init: true\n",
        ),
        (
            "services:\n  web:\n    image: nginx:1.27\n    ports: [\"80:80\"‸\n    init: true\n",
            "Close the bracket",
            "services:\n  web:\n    image: nginx:1.27\n    ports: [\"80:80\"]\n    init: true\n",
        ),
    ]);
    let (_folder, mut client, uri) = editor("");
    for text in [
        "services:\n  web:\n    image: nginx:1.27\n    command: ‸\"run\n    privileged: yes\n",
        "services:\n  web:\n    image: nginx:1.27\n     ‸command: run\n",
        "services:\n  web:\n    image: nginx:1.27\n    ‸comm:run\n",
    ] {
        let (text, actions) = offered(&mut client, &uri, text);
        let titles: Vec<_> = actions.iter().map(|it| it["title"].as_str().unwrap()).collect();
        assert!(!titles.iter().any(|it| it.starts_with("Ignore")), "{text}: {titles:?}");
        // An ignore comment that the user writes does not suppress the error either.
        let silenced = format!("# swarm-plan: ignore-file[yaml-syntax]\n{text}");
        client.replace(&uri, &silenced);
        assert!(client.short(&uri).iter().any(|it| it.ends_with("error yaml-syntax")), "{text}");
    }
}

#[test]
fn a_misspelled_word_is_corrected() {
    corrected(&[
        (
            "services:\n  web:\n    image: nginx:1.27\n    networks: [fr‸nt]\nnetworks: {front: {}}\n",
            "Change to `front`",
            "services:\n  web:\n    image: nginx:1.27\n    networks: [front]\nnetworks: {front: {}}\n",
        ),
        (
            "services:\n  web:\n    ia‸mge: nginx:1.27\n",
            "Change to `image`",
            "services:\n  web:\n    image: nginx:1.27\n",
        ),
        (
            "services:\n  web:\n    image: nginx:1.27\n    deploy: {mode: ‸globl}\n",
            "Change to `global`",
            "services:\n  web:\n    image: nginx:1.27\n    deploy: {mode: global}\n",
        ),
        (
            "services:\n  web:\n    image: nginx:1.27\n    volumes: [\"‸dta:/data\"]\nvolumes: {data: {}}\n",
            "Change to `data`",
            "services:\n  web:\n    image: nginx:1.27\n    volumes: [\"data:/data\"]\nvolumes: {data: {}}\n",
        ),
        (
            "services:\n  web:\n    image: nginx:1.27\n    secrets:\n      - source: db_pas‸word\n\
             secrets: {db_password: {external: true}}\n",
            "Change to `db_password`",
            "services:\n  web:\n    image: nginx:1.27\n    secrets:\n      - source: db_password\n\
             secrets: {db_password: {external: true}}\n",
        ),
        (
            "services:\n  web:\n    image: nginx:1.27\n    networks:\n      fr‸nt: {aliases: [w]}\n\
             networks: {front: {}}\n",
            "Change to `front`",
            "services:\n  web:\n    image: nginx:1.27\n    networks:\n      front: {aliases: [w]}\n\
             networks: {front: {}}\n",
        ),
    ]);
}
