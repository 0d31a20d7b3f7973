//! Registries that answer differently with and without a login.

use serde_json::json;

use crate::images::client::{AUTH, CHECK, READ, auths, project};
use crate::images::registry::Images;
use crate::images::server::{Request, Response, Server};

/// A registry with tokens. It gives the answer of `guest` to a client without a login, if there is one.
fn registry(guest: fn(&Request) -> Option<Response>) -> Server {
    let images = Images::default();
    Server::start(None, move |request| match request.header("authorization") {
        "" if request.path.starts_with("/token") => Response::json(200, &json!({"token": "guest"})),
        login if request.path.starts_with("/token") && login == format!("Basic {AUTH}") => {
            Response::json(200, &json!({"token": "user"}))
        }
        "Bearer user" => images.answer(request),
        "Bearer guest" => guest(request).unwrap_or_else(|| images.answer(request)),
        "" if request.path.contains("/busy/") => Response::new(429, ""),
        _ => {
            let challenge = format!(r#"Bearer realm="http://{}/token""#, request.header("host"));
            Response::new(401, "").with("WWW-Authenticate", &challenge)
        }
    })
}

#[test]
fn the_login_is_used_after_a_limit_for_anonymous_clients() {
    let registry = registry(|_| Some(Response::new(429, "")));
    // The repository `busy` is limited even before the challenge.
    for name in ["web", "busy"] {
        let found = project(&registry, &format!("{name}:1"));
        found.run(CHECK).exits(0).says("status 429");
        found.write(".docker/config.json", auths(&registry));
        found.write("deploy.sh", "#!/bin/sh\ndocker stack deploy -c stack.yml shop\n");
        found
            .run(CHECK)
            .exits(0)
            .says(READ)
            .lacks("status 429")
            .lacks("registry-login-not-forwarded");
        let missing = project(&registry, &format!("{name}:2"));
        missing.write(".docker/config.json", auths(&registry));
        missing.run(CHECK).exits(1).says("image-not-found");
    }
}

#[test]
fn a_broken_login_does_not_hide_a_missing_tag() {
    let registry = registry(|_| None);
    let expired = json!({ "auths": { &registry.address: { "auth": "YTpi" } } }).to_string();
    for config in [expired.as_str(), r#"{"credsStore": "absent"}"#, ""] {
        let project = project(&registry, "web:2");
        project.write(".docker/config.json", config);
        project.run(CHECK).exits(1).says("image-not-found");
    }
}

#[test]
fn a_repository_that_only_a_login_shows_is_not_missing() {
    let registry =
        registry(|_| Some(Response::json(404, &json!({ "errors": [{ "code": "NAME_UNKNOWN" }] }))));
    let project = project(&registry, "web:1");
    project.run(CHECK).exits(0).says("does not exist or is private");
    project.write(".docker/config.json", auths(&registry));
    project.run(CHECK).exits(0).says(READ);
}

#[test]
fn a_redirect_to_another_registry_gets_an_anonymous_token() {
    let other = registry(|_| None);
    let address = other.address.clone();
    let front = Server::start(None, move |request| {
        Response::new(307, "").with("Location", &format!("http://{address}{}", request.path))
    });
    let project = project(&front, "web:1");
    project.write(".docker/config.json", auths(&front));
    project.run(CHECK).exits(0).says(READ);
    assert!(other.requests().iter().all(|it| !it.header("authorization").contains(AUTH)));
}
