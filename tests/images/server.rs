//! A small HTTP server on loopback that records its requests.

use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::{Arc, Mutex};
use std::thread;

use rustls::{ServerConfig, ServerConnection, StreamOwned};
use serde_json::Value;

#[derive(Clone, Debug)]
pub struct Request {
    pub method: String,
    /// The path with its query.
    pub path: String,
    /// The names are in lower case.
    pub headers: BTreeMap<String, String>,
    pub body: String,
}

impl Request {
    pub fn header(&self, name: &str) -> &str {
        self.headers.get(name).map_or("", String::as_str)
    }
}

pub struct Response {
    status: u16,
    headers: Vec<(&'static str, String)>,
    body: String,
}

impl Response {
    pub fn new(status: u16, body: &str) -> Self {
        Self { status, headers: Vec::new(), body: body.to_owned() }
    }

    pub fn json(status: u16, body: &Value) -> Self {
        Self::new(status, &body.to_string())
    }

    pub fn with(mut self, name: &'static str, value: &str) -> Self {
        self.headers.push((name, value.to_owned()));
        self
    }
}

type Handler = dyn Fn(&Request) -> Response + Send + Sync;

pub struct Server {
    /// The host and the port.
    pub address: String,
    requests: Arc<Mutex<Vec<Request>>>,
}

impl Server {
    pub fn start(
        tls: Option<Arc<ServerConfig>>,
        handler: impl Fn(&Request) -> Response + Send + Sync + 'static,
    ) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = listener.local_addr().unwrap().to_string();
        let requests = Arc::new(Mutex::new(Vec::new()));
        let log = Arc::clone(&requests);
        let handler: Arc<Handler> = Arc::new(move |request| {
            log.lock().unwrap().push(request.clone());
            handler(request)
        });
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let (tls, handler) = (tls.clone(), Arc::clone(&handler));
                thread::spawn(move || accept(stream, tls, &*handler));
            }
        });
        Self { address, requests }
    }

    pub fn requests(&self) -> Vec<Request> {
        self.requests.lock().unwrap().clone()
    }
}

fn accept(stream: TcpStream, tls: Option<Arc<ServerConfig>>, handler: &Handler) -> Option<()> {
    match tls {
        Some(tls) => serve(StreamOwned::new(ServerConnection::new(tls).ok()?, stream), handler),
        None => serve(stream, handler),
    }
}

/// Returns the path in the target of a request. Plain HTTP through a proxy has a whole URL there.
fn path_of(target: &str) -> &str {
    let without_scheme = target.trim_prefix("http://");
    without_scheme.find('/').map_or(target, |slash| &without_scheme[slash..])
}

/// Answers the requests of one connection until it ends.
fn serve(stream: impl Read + Write, handler: &Handler) -> Option<()> {
    let mut stream = BufReader::new(stream);
    // A TLS handshake does not begin with a letter.
    while stream.fill_buf().ok()?.first()?.is_ascii_alphabetic() {
        let lines = stream.by_ref().lines().map_while(Result::ok);
        let head: Vec<String> = lines.take_while(|it| !it.is_empty()).collect();
        let mut words = head.first()?.split(' ').map(str::to_owned);
        let headers = head.iter().filter_map(|it| it.split_once(": "));
        let mut request = Request {
            method: words.next()?,
            path: path_of(&words.next()?).to_owned(),
            headers: headers.map(|(name, value)| (name.to_lowercase(), value.to_owned())).collect(),
            body: String::new(),
        };
        let length = request.header("content-length").parse().unwrap_or(0);
        stream.by_ref().take(length).read_to_string(&mut request.body).ok()?;
        let Response { status, headers, body } = handler(&request);
        let mut lines = vec![format!("HTTP/1.1 {status} Status")];
        lines.extend(headers.iter().map(|(name, value)| format!("{name}: {value}")));
        lines.extend([format!("Content-Length: {}", body.len()), String::new()]);
        lines.push(if request.method == "HEAD" { String::new() } else { body });
        stream.get_mut().write_all(lines.join("\r\n").as_bytes()).ok()?;
        stream.get_mut().flush().ok()?;
    }
    None
}
