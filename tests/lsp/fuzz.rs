//! Applies thousands of random edits. The server's text must match the client's, every request must
//! get a response, and the final findings must match those of the command line.

use std::path::PathBuf;
use std::process::Command;
use std::{env, fs};

use serde_json::{Value, json};

use super::{Client, Repository};
use crate::support::{Dice, Sweep, files, read};

/// The total number of edits across all files.
const EDITS: usize = 10_000;

/// The number of edits between two requests.
const PAUSE: usize = 50;

const METHODS: &[&str] = &[
    "textDocument/completion",
    "textDocument/hover",
    "textDocument/definition",
    "textDocument/prepareRename",
    "textDocument/documentSymbol",
    "textDocument/foldingRange",
    "textDocument/selectionRange",
    "textDocument/documentLink",
    "textDocument/documentHighlight",
    "textDocument/codeAction",
    "textDocument/inlayHint",
    "textDocument/codeLens",
    "textDocument/formatting",
    "textDocument/rangeFormatting",
    "textDocument/semanticTokens/full",
];

const WORDS: &[&str] = &[
    "\n",
    "\r\n",
    "  ",
    "\n    ",
    ": ",
    "- ",
    "{",
    "}",
    "[",
    "]",
    "\"",
    "'",
    "#",
    "|",
    "&a",
    "*a",
    "ä",
    "😀",
    "${X",
    "}",
    "image",
    "services:\n",
    "\t",
    "deploy:\n",
    "<<: ",
    "1s",
    "swarm-plan: ignore[",
];

/// Returns a random character boundary.
fn place(text: &str, dice: &mut Dice) -> usize {
    let mut at = dice.index(text.len() + 1);
    while !text.is_char_boundary(at) {
        at -= 1;
    }
    at
}

/// Converts an offset to an LSP position: UTF-16 columns, with lines ended by `\n`, `\r\n` or `\r`.
fn position(text: &str, offset: usize) -> Value {
    let (mut line, mut character) = (0, 0);
    let mut chars = text[..offset].chars().peekable();
    let follows = |offset: usize| text[offset..].starts_with('\n');
    while let Some(c) = chars.next() {
        let next = chars.peek();
        let is_before_newline = next == Some(&'\n') || (next.is_none() && follows(offset));
        let ends = c == '\n' || (c == '\r' && !is_before_newline);
        if ends {
            (line, character) = (line + 1, 0);
        } else {
            character += c.len_utf16();
        }
    }
    json!({ "line": line, "character": character })
}

/// Whether `offset` is inside a `\r\n`, where an editor's cursor cannot be.
fn splits(text: &str, offset: usize) -> bool {
    text[..offset].ends_with('\r') && text[offset..].starts_with('\n')
}

fn texts() -> Vec<String> {
    let of_corpus = env::var_os("CORPUS_DIR").map(|folder| {
        let entries = fs::read_dir(PathBuf::from(folder).join("stacks")).unwrap();
        let mut paths: Vec<_> = entries.map(|it| it.unwrap().path()).collect();
        paths.sort();
        paths.iter().filter_map(|it| fs::read_to_string(it).ok()).take(40).collect::<Vec<_>>()
    });
    let own = files("fixtures/rules")
        .into_iter()
        .filter(|path| path.extension().is_some_and(|extension| extension == "yml"));
    let own = own.step_by(9).take(20).map(|it| read(&it));
    own.chain(of_corpus.into_iter().flatten()).filter(|it| it.len() < 20_000).collect()
}

#[test]
fn random_edits_break_nothing() {
    let texts = texts();
    let each = EDITS.div_ceil(texts.len());
    for (number, text) in Sweep::one_in(7).of(texts.iter().enumerate()) {
        let mut dice = Dice::new(number as u64 + 1);
        let folder = Repository::with(&[("nodes.yml", "nodes:\n  a: {role: manager}\n")]);
        folder.write("swarm-plan.toml", "nodes = \"nodes.yml\"\n");
        folder.write(".git/HEAD", "");
        let mut client = Client::typing(&folder, json!({}));
        let uri = folder.uri("stack.yml");
        let mut own = text.clone();
        client.open(&uri, &own);
        for count in 0..each {
            edit(&mut client, &uri, &mut own, text, &mut dice);
            if count % PAUSE == 0 {
                ask(&mut client, &uri, &own, &mut dice);
            }
            if count % (5 * PAUSE) == 0 {
                client.pause();
            }
        }
        let theirs = client.ask("swarm-plan/text", json!({ "textDocument": { "uri": uri } }));
        assert_eq!(theirs, json!(own), "text {number}");
        folder.write("stack.yml", &own);
        // The editor reloads the file, which shows all findings.
        client.replace(&uri, &own);
        let saved = json!({ "changes": [{ "uri": uri, "type": 2 }] });
        client.notify("workspace/didChangeWatchedFiles", saved);
        let mut shown: Vec<_> = client.findings(&uri).iter().map(brief).collect();
        shown.sort();
        assert_eq!(shown, of_command_line(&folder), "text {number}:\n{own}");
        assert_eq!(client.shut_down().code(), Some(0));
    }
}

fn edit(client: &mut Client, uri: &str, own: &mut String, origin: &str, dice: &mut Dice) {
    let mut start = place(own, dice);
    if splits(own, start) {
        start -= 1;
    }
    let mut end = match dice.index(3) {
        0 => place(own, dice).clamp(start, own.len()).min(start + 40),
        _ => start,
    };
    while !own.is_char_boundary(end) || splits(own, end) {
        end += 1;
    }
    let new = match dice.index(4) {
        0 => String::new(),
        1 => {
            let (a, b) = (place(origin, dice), place(origin, dice));
            origin[a.min(b)..a.max(b)].chars().take(60).collect()
        }
        // No word has a NUL byte, because the command line would skip the file as binary.
        _ => WORDS[dice.index(WORDS.len())].to_owned(),
    };
    let range = json!({ "start": position(own, start), "end": position(own, end) });
    own.replace_range(start..end, &new);
    client.change(uri, &json!([{ "range": range, "text": new }]));
}

fn ask(client: &mut Client, uri: &str, own: &str, dice: &mut Dice) {
    let method = METHODS[dice.index(METHODS.len())];
    let at = position(own, place(own, dice));
    let params = json!({
        "textDocument": { "uri": uri },
        "position": at,
        "positions": [at],
        "range": { "start": at, "end": at },
        "context": { "diagnostics": [], "triggerKind": 1 },
        "options": { "tabSize": 2, "insertSpaces": true },
    });
    let id = client.begin(method, params);
    let answer = client.answer(id);
    assert!(answer.get("error").is_none(), "{method}: {answer}\n{own}");
}

fn brief(diagnostic: &Value) -> (u64, String) {
    (
        diagnostic["range"]["start"]["line"].as_u64().unwrap() + 1,
        diagnostic["code"].as_str().unwrap().to_owned(),
    )
}

/// Returns the findings that `swarm-plan check` reports for the stack file in `folder`.
fn of_command_line(folder: &Repository) -> Vec<(u64, String)> {
    let output = Command::new(env!("CARGO_BIN_EXE_swarm-plan"))
        .args(["check", "--format", "json", "."])
        .current_dir(folder.path())
        .env_clear()
        .output()
        .unwrap();
    // The output is empty if the edited file is no longer recognized as a stack.
    let report: Value = serde_json::from_slice(&output.stdout).unwrap_or_default();
    let findings = report["findings"].as_array().cloned().unwrap_or_default();
    let own = findings.iter().filter(|it| it["path"] == "stack.yml");
    let brief = |finding: &Value| {
        let line = finding["range"]["start"]["line"].as_u64().unwrap();
        (line, finding["rule"].as_str().unwrap().to_owned())
    };
    let mut found: Vec<_> = own.map(brief).collect();
    found.sort();
    found
}
