//! Self-signed certificates, made as the manual of the registry says.

use std::fs;
use std::process::Command;

use tempfile::TempDir;

use crate::images::client::{CHECK, READ, project, public, server_config};

/// Creates `server.crt`, which is marked as an authority, and its key.
fn self_signed(name: &str, days: i32) -> TempDir {
    let keys = tempfile::tempdir().unwrap();
    let script = format!(
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=registry \
         -keyout server.key -out first.crt -addext subjectAltName={name} \
         -addext basicConstraints=critical,CA:TRUE && \
         openssl x509 -in first.crt -signkey server.key -days {days} -out server.crt"
    );
    let output = Command::new("sh").args(["-c", &script]).current_dir(&keys).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    keys
}

fn certificate(keys: &TempDir) -> String {
    fs::read_to_string(keys.path().join("server.crt")).unwrap()
}

#[test]
fn a_self_signed_certificate_is_trusted_wherever_it_is_installed() {
    let keys = self_signed("IP:127.0.0.1", 2);
    let registry = public(Some(server_config(keys.path())));
    project(&registry, "web:1").run(CHECK).exits(0).says("not trusted").lacks("try again");
    for directory in [".docker", ".config/docker"] {
        let project = project(&registry, "web:1");
        let path = format!("{directory}/certs.d/{}/ca.crt", registry.address);
        project.write(&path, certificate(&keys));
        project.run(CHECK).exits(0).says(READ);
    }
    if cfg!(target_os = "linux") {
        let mut project = project(&registry, "web:1");
        project.set("SSL_CERT_FILE", keys.path().join("server.crt").to_str().unwrap());
        project.run(CHECK).exits(0).says(READ);
    }
}

#[test]
fn another_name_key_or_an_expired_certificate_is_not_trusted() {
    let (valid, other) = (self_signed("IP:127.0.0.1", 2), self_signed("IP:127.0.0.1", 2));
    let (misnamed, expired) = (self_signed("DNS:example.org", 2), self_signed("IP:127.0.0.1", 0));
    // A certificate for 0 days is valid until the end of the current second.
    std::thread::sleep(std::time::Duration::from_secs(2));
    for (served, installed) in [(&valid, &other), (&misnamed, &misnamed), (&expired, &expired)] {
        let registry = public(Some(server_config(served.path())));
        let project = project(&registry, "web:1");
        let path = format!(".docker/certs.d/{}/ca.crt", registry.address);
        project.write(&path, certificate(installed));
        project.run(CHECK).exits(0).says("not trusted");
        assert!(registry.requests().is_empty());
    }
}
