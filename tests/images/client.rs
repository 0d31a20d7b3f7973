//! `--images`: the registry client, its logins and its failures.

use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::Command;
use std::sync::Arc;

use rustls::ServerConfig;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use serde_json::json;
use tempfile::TempDir;

use crate::images::project_with;
use crate::images::registry::Images;
use crate::images::server::{Request, Response, Server};

const PASSWORD: &str = "Hn3kQ9vz";
/// `ci:` and the password, in Base64.
pub const AUTH: &str = "Y2k6SG4za1E5dno=";

/// A finding that shows that the config of the image was read.
pub const READ: &str = "empty `/srv/data`";
pub const CHECK: &str = "check --images --verbose";

pub fn public(tls: Option<Arc<ServerConfig>>) -> Server {
    let images = Images::default();
    Server::start(tls, move |request| images.answer(request))
}

/// A registry with tokens. Only a token for the login opens the repository `private`.
fn with_tokens() -> Server {
    let images = Images::default();
    Server::start(None, move |request| {
        let authorization = request.header("authorization");
        if request.path.starts_with("/token") {
            let is_user =
                authorization == format!("Basic {AUTH}") || request.body.contains(PASSWORD);
            return Response::json(
                200,
                &json!({ "token": if is_user { "user" } else { "guest" } }),
            );
        }
        match (authorization, request.path.contains("private")) {
            ("Bearer user", _) | ("Bearer guest", false) => images.answer(request),
            _ => {
                let challenge = format!(
                    r#"Bearer realm="http://{}/token",service="test""#,
                    request.header("host")
                );
                Response::new(401, "").with("WWW-Authenticate", &challenge)
            }
        }
    })
}

pub fn project(registry: &Server, image: &str) -> crate::images::Repository {
    project_with(&format!("services:\n  web:\n    image: {}/{image}\n", registry.address))
}

pub fn auths(registry: &Server) -> String {
    json!({ "auths": { &registry.address: { "auth": AUTH } } }).to_string()
}

#[test]
fn sends_nothing_without_the_option() {
    let registry = public(None);
    let project = project(&registry, "web:2");
    project.run("check --preset all").exits(0);
    project.write("swarm-plan.toml", "images = true\n");
    project.run("check --images=false").exits(0);
    assert!(registry.requests().is_empty());
    project.run("check").exits(1).says("image-not-found");
}

#[test]
fn reads_each_image_once_and_then_only_asks_for_its_digest() {
    let registry = public(None);
    let project = project(&registry, "web:1");
    project.write("other.yml", format!("services: {{a: {{image: '{}/web:1'}}}}", registry.address));
    project.run(&format!("{CHECK} stack.yml other.yml")).exits(0).says(READ);
    project.run(&format!("{CHECK} stack.yml")).exits(0).says(READ);
    let methods: Vec<_> = registry.requests().into_iter().map(|it| it.method).collect();
    assert_eq!(methods, ["HEAD", "GET", "GET", "GET", "HEAD"]);
}

#[test]
fn a_missing_tag_is_not_reported_for_a_built_image() {
    let registry = public(None);
    let stack = format!("services: {{web: {{build: ., image: '{}/web:2'}}}}", registry.address);
    project_with(&stack).run("check stack.yml --images").exits(0).lacks("image-not-found");
}

#[test]
fn tasks_are_placed_by_platform() {
    let registry = public(None);
    let project = project(&registry, "arm:1");
    project.write("nodes.yml", "nodes:\n  m1: {role: manager, arch: x86_64}\n");
    project
        .run("check --images -n nodes.yml")
        .exits(1)
        .says("is for `linux/arm64`, but")
        .lacks("unplaceable");
    project.run("plan -c stack.yml -n nodes.yml --images").exits(1);
    project
        .write("nodes.yml", "nodes:\n  m1: {role: manager, arch: x86_64}\n  w1: {arch: aarch64}\n");
    let run = project.run("plan -c stack.yml -n nodes.yml --images --format json").exits(0);
    let plan: serde_json::Value = serde_json::from_str(&run.out).unwrap();
    assert_eq!(plan["placement"][0]["node"], "w1");
}

#[test]
fn only_a_private_image_needs_the_login_to_be_forwarded() {
    let registry = with_tokens();
    for (image, flag, is_reported) in [
        ("private:1", "", true),
        ("private:1", " --with-registry-auth", false),
        ("web:1", "", false),
    ] {
        let project = project(&registry, image);
        project.write(".docker/config.json", auths(&registry));
        project.write(
            "deploy.sh",
            format!("#!/bin/sh\ndocker stack deploy{flag} -c stack.yml shop\n"),
        );
        let run = project.run(CHECK).exits(0).says(READ).lacks(PASSWORD).lacks(AUTH);
        assert_eq!(
            run.text().contains("registry-login-not-forwarded"),
            is_reported,
            "{}",
            run.text()
        );
    }
}

#[test]
fn the_login_for_another_registry_is_not_sent() {
    let (registry, other) = (with_tokens(), public(None));
    let mut project = project(&registry, "private:1");
    project.set("DOCKER_AUTH_CONFIG", &auths(&other));
    project.run(CHECK).exits(0).says("requires a login").lacks("image-not-found");
    assert!(registry.requests().iter().all(|it| !it.header("authorization").contains(AUTH)));
    project.set("DOCKER_AUTH_CONFIG", &auths(&registry));
    project.run(CHECK).exits(0).says(READ);
}

#[test]
fn a_credential_helper_supplies_a_password_or_an_identity_token() {
    let registry = with_tokens();
    for (user, is_valid) in [("ci", true), ("<token>", true), ("\"", false)] {
        let mut project = project(&registry, "private:1");
        let answer = format!(r#"{{"Username": "{user}", "Secret": "{PASSWORD}"}}"#);
        let script = format!(
            "#!/bin/sh\nread server\n[ \"$1 $server\" = 'get {}' ] && echo '{answer}'\n",
            registry.address
        );
        project.write("bin/docker-credential-test", &script);
        let bin = project.path().join("bin");
        std::fs::set_permissions(
            bin.join("docker-credential-test"),
            PermissionsExt::from_mode(0o755),
        )
        .unwrap();
        project.set("PATH", bin.to_str().unwrap());
        project.write(".docker/config.json", r#"{"credsStore": "test"}"#);
        project
            .run(CHECK)
            .exits(0)
            .says(if is_valid { READ } else { "credential helper" })
            .lacks(PASSWORD);
    }
}

#[test]
fn the_password_does_not_follow_a_redirect() {
    let images = Arc::new(Images::default());
    let stored = Arc::clone(&images);
    let storage = Server::start(None, move |request| stored.answer(request));
    let address = storage.address.clone();
    let registry = Server::start(None, move |request| {
        if request.header("authorization") != format!("Basic {AUTH}") {
            Response::new(401, "").with("WWW-Authenticate", "Basic realm=\"test\"")
        } else if request.path.contains("/blobs/") {
            Response::new(307, "").with("Location", &format!("http://{address}{}", request.path))
        } else {
            images.answer(request)
        }
    });
    let project = project(&registry, "web:1");
    project.write(".docker/config.json", auths(&registry));
    project.run(CHECK).exits(0).says(READ);
    let sent: Vec<_> =
        storage.requests().iter().map(|it| it.header("authorization").to_owned()).collect();
    assert_eq!(sent, [""]);
}

/// Asserts that no command fails or reports anything about the image, and that each gives `reason`.
/// The commands run in parallel, because each can wait for the time limit.
fn assert_unchecked(answer: fn(&Request) -> Response, reason: &str) {
    let registry = Server::start(None, answer);
    let project = project(&registry, "web:2");
    project.write("old.yml", format!("services: {{web: {{image: '{}/web:1'}}}}", registry.address));
    project.write("nodes.yml", "nodes:\n  m1: {role: manager}\n");
    std::thread::scope(|scope| {
        for command in ["check stack.yml", "plan -c stack.yml", "diff old.yml stack.yml"] {
            let project = &project;
            scope.spawn(move || {
                let run = project.run(&format!("{command} -s shop -n nodes.yml --images"));
                let run = run.exits(0).says("Not checked").says(reason);
                run.lacks("image-not-found").lacks("error:").lacks("✗");
            });
        }
    });
}

#[test]
fn a_failing_registry_leaves_the_image_unchecked() {
    assert_unchecked(|_| Response::new(429, "").with("Retry-After", "3600"), "limits the number");
    assert_unchecked(|_| Response::new(503, ""), "status 503");
    assert_unchecked(|_| Response::new(404, "<h1>Not found</h1>"), "status 404");
    assert_unchecked(|_| Response::new(200, "<h1>Welcome</h1>"), "is not valid");
}

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_a_registry_that_never_answers_leaves_the_image_unchecked() {
    let never = |_: &Request| loop {
        std::thread::park();
    };
    assert_unchecked(never, "did not answer in time");
}

#[test]
fn a_refusal_does_not_mean_that_the_image_is_missing() {
    assert_unchecked(
        |_| Response::new(401, "").with("WWW-Authenticate", "Basic realm=\"test\""),
        "requires a login",
    );
    // Without a challenge, the answer can come from a firewall.
    assert_unchecked(|_| Response::new(401, ""), "status 401");
    assert_unchecked(|_| Response::new(403, "<h1>Blocked</h1>"), "status 403");
}

#[test]
fn an_update_waits_for_the_health_check_of_the_image() {
    let registry = public(None);
    for (image, healthcheck, downtime) in [
        ("web:1", "{}", "down for 8s"),
        ("health:1", "{}", "down for 33s"),
        ("health:1", "{interval: 10s}", "down for 13s"),
        ("health:1", "{disable: true}", "down for 8s"),
    ] {
        let stack = |value: &str| {
            let image = format!("image: '{}/{image}'", registry.address);
            let rest = format!("healthcheck: {healthcheck}, environment: [A={value}]");
            format!("services: {{web: {{{image}, {rest}}}}}")
        };
        let project = project_with(&stack("new"));
        project.write("old.yml", stack("old"));
        project.write("nodes.yml", "nodes:\n  m1: {role: manager}\n");
        for command in ["diff old.yml stack.yml", "plan -c stack.yml"] {
            let options = "-s shop -n nodes.yml --images --assume pull=0s";
            project.run(&format!("{command} {options}")).exits(0).says(downtime);
        }
    }
}

/// Creates `ca.crt`, `server.crt` that it signs, an unrelated `other.crt`, and their keys.
pub fn certificates() -> TempDir {
    let keys = tempfile::tempdir().unwrap();
    let openssl = |arguments: &str| {
        let common = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2";
        let mut command = Command::new("openssl");
        let output =
            command.current_dir(&keys).args(common.split(' ').chain(arguments.split(' '))).output();
        assert!(output.unwrap().status.success());
    };
    openssl("-subj /CN=authority -keyout ca.key -out ca.crt");
    openssl("-subj /CN=other -keyout other.key -out other.crt");
    openssl(
        "-subj /CN=registry -keyout server.key -out server.crt -CA ca.crt -CAkey ca.key \
         -addext subjectAltName=IP:127.0.0.1,IP:0.0.0.0 -addext basicConstraints=CA:FALSE",
    );
    keys
}

#[expect(deprecated, reason = "the program uses this provider too")]
pub fn server_config(keys: &Path) -> Arc<ServerConfig> {
    let path = |name: &str| keys.join(name);
    let chain = vec![CertificateDer::from_pem_file(path("server.crt")).unwrap()];
    let key = PrivateKeyDer::from_pem_file(path("server.key")).unwrap();
    let builder =
        ServerConfig::builder_with_provider(Arc::new(rustls::crypto::ring::default_provider()));
    let builder = builder.with_safe_default_protocol_versions().unwrap().with_no_client_auth();
    Arc::new(builder.with_single_cert(chain, key).unwrap())
}

#[test]
fn a_private_ca_is_trusted_only_if_it_is_configured() {
    let keys = certificates();
    let path = |name: &str| keys.path().join(name);
    let registry = public(Some(server_config(keys.path())));
    let mut project = project(&registry, "web:1");
    project.set("SSL_CERT_FILE", path("ca.crt").to_str().unwrap());
    project.run(CHECK).exits(0).says(READ);
    project.set("SSL_CERT_FILE", path("other.crt").to_str().unwrap());
    project.run(CHECK).exits(0).says("not trusted").lacks(READ);
    let authority = std::fs::read_to_string(path("ca.crt")).unwrap();
    project.write(&format!(".docker/certs.d/{}/ca.crt", registry.address), &authority);
    project.run(CHECK).exits(0).says(READ);
}
