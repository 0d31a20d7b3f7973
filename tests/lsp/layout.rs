//! Tests for formatting and semantic tokens.

use serde_json::{Value, json};

use super::client::applied;
use super::{Client, Repository, editor};

const TEXT: &str = "\
services:
  web:
      image:   nginx:${VERSION:-1.27}   # the shop
      environment:
        HOST: \"{{.Node.Hostname}} ä $HOME\"
      stop_grace_period: 1m30s


      deploy:
        placement:
          constraints: [node.labels.disk==ssd,node.role != manager]
";

#[test]
fn formats_files_and_ranges() {
    let (folder, mut client, uri) = editor(TEXT);
    let options = json!({ "tabSize": 8, "insertSpaces": false });
    let mut params = json!({ "textDocument": { "uri": uri }, "options": options });
    let edits = client.ask("textDocument/formatting", params.clone());
    let after = applied(TEXT, &edits);
    let wanted = "\
services:
  web:
    image: nginx:${VERSION:-1.27}   # the shop
    environment:
      HOST: \"{{.Node.Hostname}} ä $HOME\"
    stop_grace_period: 1m30s

    deploy:
      placement:
        constraints: [node.labels.disk==ssd, node.role != manager]
";
    assert_eq!(after, wanted);
    client.replace(&uri, &after);
    assert_eq!(client.ask("textDocument/formatting", params.clone()), json!([]));

    // Format a range, and then a file with a syntax error.
    client.replace(&uri, TEXT);
    params["range"] =
        json!({ "start": { "line": 2, "character": 0 }, "end": { "line": 3, "character": 0 } });
    let edits = client.ask("textDocument/rangeFormatting", params.clone());
    assert_eq!(applied(TEXT, &edits), TEXT.replace("image:   nginx", "image: nginx"));
    client.replace(&uri, "services:\n  web:   [\n");
    assert_eq!(client.ask("textDocument/formatting", params.clone()), json!([]));

    // Inventories are formatted too, but unrelated YAML files are not.
    for (name, wanted) in [("nodes.yml", 1), ("values.yml", 0)] {
        let uri = folder.uri(name);
        client.open(&uri, "nodes:   {}\n");
        params["textDocument"]["uri"] = json!(uri);
        let edits = client.ask("textDocument/formatting", params.clone());
        assert_eq!(edits.as_array().unwrap().len(), wanted, "{name}");
    }
}

/// Decodes semantic tokens into `KIND TEXT` strings.
fn decode_tokens(text: &str, kinds: &Value, data: &Value) -> Vec<String> {
    let (mut line, mut column) = (0, 0);
    let numbers: Vec<usize> =
        data.as_array().unwrap().iter().map(|it| it.as_u64().unwrap() as usize).collect();
    let token = |token: &[usize]| {
        if token[0] > 0 {
            (line, column) = (line + token[0], 0);
        }
        column += token[1];
        let units: Vec<u16> = text.lines().nth(line).unwrap().encode_utf16().collect();
        let own = String::from_utf16(&units[column..column + token[2]]).unwrap();
        format!("{} {own}", kinds[token[3]].as_str().unwrap())
    };
    numbers.chunks(5).map(token).collect()
}

#[test]
fn semantic_tokens_cover_the_syntax_inside_values() {
    let folder = Repository::with(&[]);
    let (mut client, answer) = Client::with(&folder, json!({}));
    let kinds = &answer["capabilities"]["semanticTokensProvider"]["legend"]["tokenTypes"];
    let uri = folder.uri("stack.yml");
    client.open(&uri, TEXT);
    let document = json!({ "uri": uri });
    let all = client.ask("textDocument/semanticTokens/full", json!({ "textDocument": document }));
    let wanted = [
        "variable VERSION",
        "operator :-",
        "string 1.27",
        "macro {{.Node.Hostname}}",
        "variable HOME",
        "number 1m30s",
        "property node.labels.disk",
        "operator ==",
        "string ssd",
        "property node.role",
        "operator !=",
        "string manager",
    ];
    assert_eq!(decode_tokens(TEXT, kinds, &all["data"]), wanted);
    let range =
        json!({ "start": { "line": 5, "character": 0 }, "end": { "line": 6, "character": 0 } });
    let params = json!({ "textDocument": document, "range": range });
    let some = client.ask("textDocument/semanticTokens/range", params);
    assert_eq!(decode_tokens(TEXT, kinds, &some["data"]), wanted[5..6]);

    // After an edit, only the difference is sent.
    let text = TEXT.replace("1m30s", "90s");
    client.replace(&uri, &text);
    let params = json!({ "textDocument": document, "previousResultId": all["resultId"] });
    let delta = client.ask("textDocument/semanticTokens/full/delta", params);
    let mut data = all["data"].as_array().unwrap().clone();
    for edit in delta["edits"].as_array().unwrap() {
        let start = edit["start"].as_u64().unwrap() as usize;
        let end = start + edit["deleteCount"].as_u64().unwrap() as usize;
        data.splice(start..end, edit["data"].as_array().unwrap().clone());
    }
    assert!(decode_tokens(&text, kinds, &json!(data)).contains(&"number 90s".to_owned()));
    assert!(delta["edits"][0]["data"].as_array().unwrap().len() < 5, "{delta}");
}
