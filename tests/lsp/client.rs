//! A scriptable LSP client that runs the server as a child process.

use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Read, Write};
use std::path::Path;
use std::process::{Child, ChildStdin, ChildStdout, Command, ExitStatus, Stdio};
use std::sync::mpsc::{self, Receiver};
use std::thread;
use std::time::Duration;

use serde_json::{Value, json};

pub use crate::support::Repository;

/// The maximum time to wait for a message before the test fails.
const TIMEOUT: Duration = Duration::from_secs(60);

const HOUR_IN_MS: u64 = 3_600_000;

/// A connection to a running server.
pub struct Client {
    child: Child,
    input: Option<ChildStdin>,
    messages: Receiver<Value>,
    last_id: i64,
    /// The messages from the server that no test step has consumed yet, in order.
    pub unread: Vec<Value>,
    /// The diagnostics that were last published for each document.
    pub shown: BTreeMap<String, Value>,
    versions: BTreeMap<String, i64>,
}

impl Client {
    /// Starts the server in `folder` without sending `initialize`.
    pub fn uninitialized(folder: &Path) -> Self {
        Self::spawn_with(folder, &[])
    }

    /// Like `uninitialized`, with `variables` as the only environment variables.
    fn spawn_with(folder: &Path, variables: &[(&str, &str)]) -> Self {
        let mut child = Command::new(env!("CARGO_BIN_EXE_swarm-plan"))
            .arg("lsp")
            .current_dir(folder)
            .env_clear()
            .envs(variables.iter().copied())
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::inherit())
            .spawn()
            .unwrap();
        let (send, messages) = mpsc::channel();
        let mut output = BufReader::new(child.stdout.take().unwrap());
        thread::spawn(move || {
            while let Some(message) = read(&mut output) {
                if send.send(message).is_err() {
                    break;
                }
            }
        });
        let input = child.stdin.take();
        Self {
            child,
            input,
            messages,
            last_id: 0,
            unread: Vec::new(),
            shown: BTreeMap::new(),
            versions: BTreeMap::new(),
        }
    }

    /// Starts and initializes the server, with no client capabilities.
    pub fn in_folder(folder: &Repository) -> Self {
        Self::with(folder, json!({})).0
    }

    /// Like `in_folder`, with the given capabilities. Also returns the response to `initialize`.
    pub fn with(folder: &Repository, capabilities: Value) -> (Self, Value) {
        Self::at(folder.path(), capabilities)
    }

    /// Like `with`, for any directory. Each edit counts as followed by a pause.
    pub fn at(folder: &Path, capabilities: Value) -> (Self, Value) {
        Self::with_settings(folder, capabilities, &json!({ "diagnosticDelay": 0 }), &[])
    }

    /// Like `with`, for a user who never pauses, however slow the machine is.
    pub fn typing(folder: &Repository, capabilities: Value) -> Self {
        Self::with_settings(
            folder.path(),
            capabilities,
            &json!({ "diagnosticDelay": HOUR_IN_MS }),
            &[],
        )
        .0
    }

    /// Like `at`, with initialization options and environment variables.
    pub fn with_settings(
        folder: &Path,
        capabilities: Value,
        settings: &Value,
        variables: &[(&str, &str)],
    ) -> (Self, Value) {
        let mut client = Self::spawn_with(folder, variables);
        let uri = format!("file://{}", folder.display());
        let answer = client.ask(
            "initialize",
            json!({
                "processId": null,
                "rootUri": uri,
                "workspaceFolders": [{ "uri": uri, "name": "here" }],
                "capabilities": capabilities,
                "initializationOptions": settings,
            }),
        );
        client.notify("initialized", json!({}));
        (client, answer)
    }

    pub fn write(&mut self, bytes: &[u8]) {
        let input = self.input.as_mut().unwrap();
        // Ignore write errors. If the server has exited, the test fails when it waits for a
        // response.
        let _ = input.write_all(bytes);
        let _ = input.flush();
    }

    pub fn send(&mut self, message: &Value) {
        let body = message.to_string();
        self.write(format!("Content-Length: {}\r\n\r\n{body}", body.len()).as_bytes());
    }

    /// Sends the messages in a single write, so that the server receives them together.
    pub fn send_all(&mut self, messages: &[Value]) {
        let framed = messages.iter().map(|it| {
            let body = it.to_string();
            format!("Content-Length: {}\r\n\r\n{body}", body.len())
        });
        let bytes: String = framed.collect();
        self.write(bytes.as_bytes());
    }

    pub fn notify(&mut self, method: &str, params: Value) {
        self.send(&json!({ "jsonrpc": "2.0", "method": method, "params": params }));
    }

    /// Sends a request and returns its id without waiting for the response.
    pub fn begin(&mut self, method: &str, params: Value) -> i64 {
        self.last_id += 1;
        let id = self.last_id;
        self.send(&json!({ "jsonrpc": "2.0", "id": id, "method": method, "params": params }));
        id
    }

    /// Waits for the response to request `id` and returns the whole message.
    pub fn answer(&mut self, id: i64) -> Value {
        let is_response = |it: &Value| it["id"] == json!(id) && it.get("method").is_none();
        if let Some(at) = self.unread.iter().position(is_response) {
            return self.unread.remove(at);
        }
        loop {
            let message = self.next(&format!("the answer to request {id}"));
            if is_response(&message) {
                return message;
            }
            self.note(message);
        }
    }

    /// Sends a request and returns its result. Panics if the request fails.
    pub fn ask(&mut self, method: &str, params: Value) -> Value {
        let id = self.begin(method, params);
        let answer = self.answer(id);
        assert!(answer.get("error").is_none(), "{method}: {answer}");
        answer["result"].clone()
    }

    /// Sends a request that must fail, and returns the error code.
    pub fn fails(&mut self, method: &str, params: Value) -> i64 {
        let id = self.begin(method, params);
        let answer = self.answer(id);
        answer["error"]["code"].as_i64().unwrap_or_else(|| panic!("{method}: {answer}"))
    }

    fn next(&mut self, what: &str) -> Value {
        match self.messages.recv_timeout(TIMEOUT) {
            Ok(message) => message,
            Err(error) => panic!("no {what}: {error}"),
        }
    }

    fn note(&mut self, message: Value) {
        if message["method"] == "textDocument/publishDiagnostics" {
            let uri = message["params"]["uri"].as_str().unwrap().to_owned();
            self.shown.insert(uri, message["params"].clone());
        }
        self.unread.push(message);
    }

    /// Waits for the next notification or request from the server with this method.
    pub fn wait_for(&mut self, method: &str) -> Value {
        loop {
            if let Some(at) = self.unread.iter().position(|it| it["method"] == method) {
                return self.unread.remove(at);
            }
            let message = self.next(method);
            self.note(message);
        }
    }

    pub fn open(&mut self, uri: &str, text: &str) {
        self.open_as(uri, "yaml", text);
    }

    pub fn open_as(&mut self, uri: &str, language: &str, text: &str) {
        self.versions.insert(uri.to_owned(), 1);
        let document = json!({ "uri": uri, "languageId": language, "version": 1, "text": text });
        self.notify("textDocument/didOpen", json!({ "textDocument": document }));
    }

    /// Sends content changes and returns the new version. A change without a range replaces the
    /// whole document.
    pub fn change(&mut self, uri: &str, changes: &Value) -> i64 {
        let version = self.versions.get_mut(uri).unwrap();
        *version += 1;
        let version = *version;
        let document = json!({ "uri": uri, "version": version });
        let params = json!({ "textDocument": document, "contentChanges": changes });
        self.notify("textDocument/didChange", params);
        version
    }

    pub fn replace(&mut self, uri: &str, text: &str) {
        self.change(uri, &json!([{ "text": text }]));
    }

    /// Makes the server of a `typing` client act as after a pause.
    pub fn pause(&mut self) {
        for delay in [0, HOUR_IN_MS] {
            self.notify(
                "workspace/didChangeConfiguration",
                json!({ "settings": { "diagnosticDelay": delay } }),
            );
        }
    }

    pub fn close(&mut self, uri: &str) {
        self.notify("textDocument/didClose", json!({ "textDocument": { "uri": uri } }));
    }

    /// Waits for the diagnostics of the document's current version.
    pub fn findings(&mut self, uri: &str) -> Vec<Value> {
        let version = self.versions[uri];
        loop {
            if let Some(shown) = self.shown.get(uri)
                && shown["version"] == json!(version)
            {
                return shown["diagnostics"].as_array().unwrap().clone();
            }
            let message = self.next(&format!("findings of {uri}, version {version}"));
            self.note(message);
        }
    }

    /// Like `findings`, formatted as `LINE:COLUMN severity code` with zero-based positions.
    pub fn short(&mut self, uri: &str) -> Vec<String> {
        self.findings(uri).iter().map(short).collect()
    }

    /// Waits until the document has `count` diagnostics, in any version.
    pub fn until(&mut self, uri: &str, count: usize) {
        let shown = |it: &Self| Some(it.shown.get(uri)?["diagnostics"].as_array()?.len());
        while shown(self) != Some(count) {
            let message = self.next(&format!("{count} findings of {uri}"));
            self.note(message);
        }
    }

    /// Sends `shutdown` and `exit`, and waits for the server to exit.
    pub fn shut_down(mut self) -> ExitStatus {
        self.ask("shutdown", Value::Null);
        self.notify("exit", Value::Null);
        self.wait_for_exit()
    }

    /// Closes the connection without `shutdown`, and waits for the server to exit.
    pub fn disconnect(mut self) -> ExitStatus {
        self.input = None;
        self.wait_for_exit()
    }

    /// Waits for the server to exit.
    pub fn wait_for_exit(&mut self) -> ExitStatus {
        for _ in 0..TIMEOUT.as_millis() / 10 {
            if let Some(status) = self.child.try_wait().unwrap() {
                return status;
            }
            thread::sleep(Duration::from_millis(10));
        }
        panic!("the server does not end");
    }
}

impl Drop for Client {
    fn drop(&mut self) {
        // The server may have exited already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Returns the capabilities of a client that pulls diagnostics.
pub fn pulling() -> Value {
    json!({
        "textDocument": { "diagnostic": {} },
        "workspace": { "diagnostics": { "refreshSupport": true } },
    })
}

/// Applies LSP text edits with UTF-16 positions to `text`.
pub fn applied(text: &str, edits: &Value) -> String {
    let mut edits: Vec<Value> = edits.as_array().unwrap().clone();
    let offset = |it: &Value| {
        let line = it["line"].as_u64().unwrap() as usize;
        let start: usize = text.split_inclusive('\n').take(line).map(str::len).sum();
        let mut column = it["character"].as_u64().unwrap() as usize;
        let mut at = start;
        for c in text[start..].chars() {
            if column == 0 {
                break;
            }
            column -= c.len_utf16();
            at += c.len_utf8();
        }
        at
    };
    edits.sort_by_key(|it| std::cmp::Reverse(offset(&it["range"]["start"])));
    let mut text = text.to_owned();
    for it in &edits {
        let (start, end) = (offset(&it["range"]["start"]), offset(&it["range"]["end"]));
        text.replace_range(start..end, it["newText"].as_str().unwrap());
    }
    text
}

/// Removes the `‸` from `text`. Returns the remaining text and the position of the mark.
pub fn split(text: &str) -> (String, Value) {
    let (before, after) = text.split_once('‸').unwrap();
    let start = before.rfind('\n').map_or(0, |it| it + 1);
    let character = before[start..].encode_utf16().count();
    let at = json!({ "line": before.matches('\n').count(), "character": character });
    (format!("{before}{after}"), at)
}

pub fn short(it: &Value) -> String {
    let (at, code) = (&it["range"]["start"], it["code"].as_str().unwrap());
    let severity =
        ["error", "warning", "info", "hint"][it["severity"].as_u64().unwrap() as usize - 1];
    format!("{}:{} {severity} {code}", at["line"], at["character"])
}

fn read(output: &mut BufReader<ChildStdout>) -> Option<Value> {
    let mut length = 0;
    loop {
        let mut line = String::new();
        if output.read_line(&mut line).ok()? == 0 {
            return None;
        }
        match line.trim().strip_prefix("Content-Length: ") {
            Some(it) => length = it.parse().ok()?,
            None if line.trim().is_empty() => break,
            None => {}
        }
    }
    let mut body = vec![0; length];
    output.read_exact(&mut body).ok()?;
    serde_json::from_slice(&body).ok()
}
