//! Tests for `workspace/diagnostic`.

use serde_json::{Value, json};

use super::{Client, Repository};

const STACK: &str = "services:\n  web:\n    image: nginx\n";

/// Creates a workspace with `count` stacks.
fn stacks(count: usize) -> Repository {
    let folder = Repository::with(&[]);
    for at in 0..count {
        folder.write(&format!("{at:02}/stack.yml"), STACK);
    }
    folder
}

fn editor(folder: &Repository, more: Value) -> Client {
    let mut capabilities = json!({ "textDocument": { "diagnostic": {} } });
    capabilities.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
    capabilities["workspace"]["diagnostics"] = json!({ "refreshSupport": true });
    Client::with(folder, capabilities).0
}

fn progress(client: &Client, token: &str) -> Vec<Value> {
    let own = client.unread.iter().filter(|it| it["params"]["token"] == token);
    own.map(|it| it["params"]["value"].clone()).collect()
}

#[test]
fn reports_progress_and_partial_results() {
    let folder = stacks(12);
    let mut client = editor(&folder, json!({}));
    let params =
        json!({ "previousResultIds": [], "workDoneToken": "w", "partialResultToken": "p" });
    let answer = client.ask("workspace/diagnostic", params);
    assert_eq!(answer, json!({ "items": [] }), "everything came before");
    let reports = progress(&client, "w");
    let kinds: Vec<_> = reports.iter().map(|it| it["kind"].as_str().unwrap()).collect();
    assert_eq!(kinds.len(), 14, "{reports:?}");
    assert_eq!((kinds[0], kinds[1], kinds[13]), ("begin", "report", "end"));
    assert_eq!(reports[12]["message"], "12 of 12");
    let parts = progress(&client, "p");
    let files = parts.iter().flat_map(|it| it["items"].as_array().unwrap());
    assert_eq!(files.count(), 12, "each file once");

    // The server creates a token if the client supports progress but does not provide one.
    let mut client = editor(&folder, json!({ "window": { "workDoneProgress": true } }));
    let answer = client.ask("workspace/diagnostic", json!({ "previousResultIds": [] }));
    assert_eq!(answer["items"].as_array().unwrap().len(), 12);
    let create = client.wait_for("window/workDoneProgress/create");
    let token = create["params"]["token"].as_str().unwrap().to_owned();
    assert_eq!(progress(&client, &token).len(), 14);
}

#[test]
fn workspace_diagnostics_do_not_block_other_requests() {
    // Use enough stacks that checking them outlasts the delivery of a message, even on a busy
    // machine.
    let folder = stacks(400);
    let mut client = editor(&folder, json!({}));
    let uri = folder.uri("00/stack.yml");
    client.open(&uri, STACK);
    let position = json!({ "line": 2, "character": 5 });
    client.send_all(&[
        json!({ "jsonrpc": "2.0", "id": 41, "method": "workspace/diagnostic",
            "params": { "previousResultIds": [] } }),
        json!({ "jsonrpc": "2.0", "id": 42, "method": "textDocument/hover",
            "params": { "textDocument": { "uri": uri }, "position": position } }),
        json!({ "jsonrpc": "2.0", "method": "$/cancelRequest", "params": { "id": 41 } }),
    ]);
    assert_eq!(client.answer(41)["error"]["code"], -32800);
    assert!(client.answer(42)["result"].is_object());
    assert_eq!(client.shut_down().code(), Some(0));
}

#[test]
fn an_up_to_date_client_gets_a_response_after_the_next_change() {
    let folder = stacks(2);
    let watches = json!({ "didChangeWatchedFiles": { "dynamicRegistration": true } });
    let mut client = editor(&folder, json!({ "workspace": watches }));
    let answer = client.ask("workspace/diagnostic", json!({ "previousResultIds": [] }));
    let items = answer["items"].as_array().unwrap();
    let known: Vec<_> =
        items.iter().map(|it| json!({ "uri": it["uri"], "value": it["resultId"] })).collect();
    let again = client.begin("workspace/diagnostic", json!({ "previousResultIds": known }));
    folder.write("01/stack.yml", "services:\n  web:\n    imaeg: nginx:1.27\n");
    let changes = json!({ "changes": [{ "uri": folder.uri("01/stack.yml"), "type": 2 }] });
    client.notify("workspace/didChangeWatchedFiles", changes);
    let answer = client.answer(again);
    let items = answer["result"]["items"].as_array().unwrap();
    let kinds: Vec<_> = items.iter().map(|it| it["kind"].as_str().unwrap()).collect();
    assert_eq!(kinds, ["unchanged", "full"], "{answer}");
    assert_eq!(client.shut_down().code(), Some(0));
}
