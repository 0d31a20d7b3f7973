//! `--images` behind a proxy.

use std::io::{self, BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::{Arc, Mutex};
use std::thread;

use serde_json::json;

use crate::images::client::{CHECK, READ, certificates, public, server_config};
use crate::images::project_with;
use crate::images::server::{Response, Server};

/// A proxy that passes every connection on to one registry, whatever host is requested.
struct Proxy {
    url: String,
    /// The head of each request.
    requests: Arc<Mutex<Vec<String>>>,
}

impl Proxy {
    fn start(registry: &Server) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let requests = Arc::new(Mutex::new(Vec::new()));
        let (log, target) = (Arc::clone(&requests), registry.address.clone());
        thread::spawn(move || {
            for mut client in listener.incoming().flatten() {
                let lines = BufReader::new(&client).lines().map_while(Result::ok);
                let head: Vec<String> = lines.take_while(|it| !it.is_empty()).collect();
                log.lock().unwrap().push(head.join("\n"));
                let mut registry = TcpStream::connect(&target).unwrap();
                if head[0].starts_with("CONNECT ") {
                    client.write_all(b"HTTP/1.1 200 OK\r\n\r\n").unwrap();
                } else {
                    write!(registry, "{}\r\n\r\n", head.join("\r\n")).unwrap();
                }
                for (from, to) in [(&client, &registry), (&registry, &client)] {
                    let (mut from, mut to) = (from.try_clone().unwrap(), to.try_clone().unwrap());
                    thread::spawn(move || {
                        let _ = io::copy(&mut from, &mut to);
                        to.shutdown(std::net::Shutdown::Both)
                    });
                }
            }
        });
        Self { url, requests }
    }

    /// Returns the requests since the last call.
    fn take_requests(&self) -> Vec<String> {
        std::mem::take(&mut self.requests.lock().unwrap())
    }
}

/// Returns an address that reaches a server on loopback, but is not exempt from proxies.
fn proxied_address(registry: &Server) -> String {
    registry.address.replace("127.0.0.1", "0.0.0.0")
}

fn project(address: &str, variables: &[(&str, &str)]) -> crate::images::Repository {
    let mut project = project_with(&format!("services: {{web: {{image: '{address}/web:1'}}}}"));
    for (name, value) in variables {
        project.set(name, value);
    }
    project
}

#[test]
fn https_uses_the_https_proxy_unless_no_proxy_matches() {
    let keys = certificates();
    let registry = public(Some(server_config(keys.path())));
    let (proxy, address) = (Proxy::start(&registry), proxied_address(&registry));
    let (url, authority) = (proxy.url.as_str(), keys.path().join("ca.crt"));
    let cases: [(&[(&str, &str)], bool); 12] = [
        (&[("HTTPS_PROXY", url)], true),
        (&[("HTTPS_PROXY", ""), ("https_proxy", url)], true),
        (&[("HTTPS_PROXY", url.trim_start_matches("http://"))], true),
        (&[("ALL_PROXY", url)], false),
        (&[("HTTPS_PROXY", url), ("ALL_PROXY", &url.replace("http", "socks5h"))], true),
        (&[("HTTP_PROXY", url)], false),
        (&[("HTTPS_PROXY", url), ("NO_PROXY", "*")], false),
        (&[("HTTPS_PROXY", url), ("no_proxy", "example.com, 0.0.0.0")], false),
        (&[("HTTPS_PROXY", url), ("NO_PROXY", &address)], false),
        (&[("HTTPS_PROXY", url), ("NO_PROXY", "0.0.0.0/8")], false),
        (&[("HTTPS_PROXY", url), ("NO_PROXY", "0.0.0.0:1,10.0.0.0/8")], true),
        (&[("HTTPS_PROXY", url), ("NO_PROXY", ",")], true),
    ];
    for (variables, is_proxied) in cases {
        let mut project = project(&address, variables);
        project.set("SSL_CERT_FILE", authority.to_str().unwrap());
        project.run(CHECK).exits(0).says(READ);
        let tunnel = format!("CONNECT {address} ");
        let has_tunnel = proxy.take_requests().iter().any(|it| it.starts_with(&tunnel));
        assert_eq!(has_tunnel, is_proxied, "{variables:?}");
    }
}

#[test]
fn an_insecure_registry_uses_the_http_proxy_and_loopback_uses_none() {
    let registry = public(None);
    let (proxy, address) = (Proxy::start(&registry), proxied_address(&registry));
    for (address, is_proxied) in [(&address, true), (&registry.address, false)] {
        let project = project(address, &[("HTTP_PROXY", &proxy.url)]);
        let daemon = json!({ "insecure-registries": [address] });
        project.write(".docker/daemon.json", daemon.to_string());
        project.run(CHECK).exits(0).says(READ);
        assert_eq!(!proxy.take_requests().is_empty(), is_proxied);
    }
}

#[test]
fn an_unusable_proxy_leaves_the_image_unchecked() {
    let registry = public(None);
    let proxy = Server::start(None, |_| Response::new(407, ""));
    for (scheme, reason) in
        [("http", "the proxy does not connect"), ("socks5", "not an HTTP proxy")]
    {
        let url = format!("{scheme}://ci:Hn3kQ9vz@{}", proxy.address);
        let project = project(&proxied_address(&registry), &[("HTTPS_PROXY", &url)]);
        project.run(CHECK).exits(0).says("Not checked").says(reason).lacks("Hn3kQ9vz");
    }
    assert_eq!(proxy.requests()[0].header("proxy-authorization"), "Basic Y2k6SG4za1E5dno=");
    assert!(registry.requests().is_empty());
}
