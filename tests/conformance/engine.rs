//! A mock Engine that accepts every object and records the requests.

use std::collections::BTreeMap;
use std::io::{Read, Write};
use std::os::unix::net::{UnixListener, UnixStream};
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::thread;

use serde_json::{Value, json};

/// The requests that a client sent during one deploy.
#[derive(Default)]
pub struct RecordedRequests {
    /// The paths without the version, such as `networks/create`.
    pub paths: Vec<String>,
    /// The bodies of the create requests, by kind of object, such as `services`.
    pub created: BTreeMap<String, Vec<Value>>,
    /// The `cluster` value of `case.json`, which describes the external objects.
    cluster: Value,
}

pub struct Engine {
    pub socket: PathBuf,
    requests: Arc<Mutex<RecordedRequests>>,
}

impl Engine {
    /// Listens on this socket until the process ends.
    pub fn start(socket: PathBuf) -> Self {
        let listener = UnixListener::bind(&socket).unwrap();
        let requests = Arc::new(Mutex::new(RecordedRequests::default()));
        let shared = requests.clone();
        thread::spawn(move || {
            for stream in listener.incoming() {
                let shared = shared.clone();
                thread::spawn(move || serve(&mut stream.unwrap(), &shared));
            }
        });
        Self { socket, requests }
    }

    /// Starts recording a deploy to a swarm that has only the external objects of a case.
    pub fn begin(&self, cluster: Value) {
        *self.requests.lock().unwrap() =
            RecordedRequests { cluster, ..RecordedRequests::default() };
    }

    /// Returns the requests since the call of `begin`.
    pub fn end(&self) -> RecordedRequests {
        std::mem::take(&mut *self.requests.lock().unwrap())
    }
}

/// Responds to the requests on one connection until the client closes it.
fn serve(stream: &mut UnixStream, requests: &Mutex<RecordedRequests>) {
    let mut bytes = Vec::new();
    let mut piece = [0; 4096];
    loop {
        let end = bytes.windows(4).position(|it| it == b"\r\n\r\n");
        let length = end.map(|end| length(&bytes[..end]));
        if let (Some(end), Some(length)) = (end, length)
            && bytes.len() >= end + 4 + length
        {
            let head = String::from_utf8_lossy(&bytes[..end]).into_owned();
            let body = serde_json::from_slice(&bytes[end + 4..end + 4 + length]);
            bytes.drain(..end + 4 + length);
            let answer = answer(&head, body.unwrap_or_default(), &mut requests.lock().unwrap());
            if stream.write_all(answer.as_bytes()).is_err() {
                return;
            }
            continue;
        }
        match stream.read(&mut piece) {
            Ok(count @ 1..) => bytes.extend_from_slice(&piece[..count]),
            _ => return,
        }
    }
}

fn length(head: &[u8]) -> usize {
    let head = String::from_utf8_lossy(head).to_lowercase();
    let line = head.lines().find_map(|it| it.strip_prefix("content-length:"));
    line.map_or(0, |it| it.trim().parse().unwrap())
}

fn answer(head: &str, body: Value, requests: &mut RecordedRequests) -> String {
    let mut words = head.split(' ');
    let (method, target) = (words.next().unwrap(), words.next().unwrap());
    let (path, query) = target.split_once('?').unwrap_or((target, ""));
    let parts: Vec<_> = path.trim_start_matches('/').split('/').collect();
    let parts = &parts[usize::from(parts[0].starts_with("v1."))..];
    requests.paths.push(parts.join("/"));
    let (status, body) = match parts {
        ["_ping"] => return respond("200 OK", if method == "HEAD" { "" } else { "OK" }),
        ["info"] => ("200 OK", json!({ "Swarm": { "ControlAvailable": true } })),
        [kind @ ("secrets" | "configs")] => {
            ("200 OK", list_objects(kind, query, &requests.cluster))
        }
        ["networks" | "services"] => ("200 OK", json!([])),
        ["networks", name] if *name != "create" => {
            let name = percent_decode(name);
            match requests.cluster["networks"][&name].as_str().unwrap_or("swarm") {
                "" => ("404 Not Found", json!({ "message": format!("network {name} not found") })),
                scope => ("200 OK", json!({ "Name": name, "Scope": scope })),
            }
        }
        [kind, "create"] => {
            let id = format!("id-of-{}", body["Name"].as_str().unwrap_or_default());
            requests.created.entry((*kind).to_owned()).or_default().push(body);
            ("201 Created", json!({ "ID": id, "Id": id }))
        }
        _ => ("404 Not Found", json!({ "message": "not found" })),
    };
    respond(status, &body.to_string())
}

/// Lists the secrets or configs named in the query. All exist unless the case marks them as
/// missing.
fn list_objects(kind: &str, query: &str, cluster: &Value) -> Value {
    let missing = cluster[format!("missing_{kind}")].as_array().into_iter().flatten();
    let missing: Vec<_> = missing.filter_map(Value::as_str).collect();
    let filters = percent_decode(query.strip_prefix("filters=").unwrap_or_default());
    let filters: Value = serde_json::from_str(&filters).unwrap_or_default();
    let names = filters["name"].as_object().into_iter().flatten();
    let item = |(name, _): (&String, &Value)| json!({ "ID": format!("id-of-{name}"), "Spec": { "Name": name, "Kind": kind } });
    names.filter(|it| !missing.contains(&it.0.as_str())).map(item).collect()
}

/// Formats an HTTP response. Its API version is newer than any client's, so the client omits no
/// field.
fn respond(status: &str, body: &str) -> String {
    let length = body.len();
    format!("HTTP/1.1 {status}\r\nApi-Version: 1.99\r\nContent-Length: {length}\r\n\r\n{body}")
}

/// Decodes a percent-encoded part of a URL.
fn percent_decode(text: &str) -> String {
    let mut bytes = Vec::new();
    let mut rest = text.bytes();
    while let Some(byte) = rest.next() {
        bytes.push(match byte {
            b'+' => b' ',
            b'%' => {
                let digits = [rest.next().unwrap(), rest.next().unwrap()];
                u8::from_str_radix(std::str::from_utf8(&digits).unwrap(), 16).unwrap()
            }
            it => it,
        });
    }
    String::from_utf8(bytes).unwrap()
}
