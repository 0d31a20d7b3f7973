//! Detects replicas of WordPress that each generate their own keys for logins.
//!
//! ## Why
//!
//! A task that finds no `wp-config.php` writes one, with random keys and salts. These sign the login cookie, so a user who
//! has logged in on one replica is logged out on the others.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   blog:
//!     image: wordpress:6.8
//!     environment: {WORDPRESS_DB_HOST: db.example.com}
//!     volumes: ["content:/var/www/html/wp-content"]
//!     deploy: {replicas: 2}
//! volumes:
//!   content:
//!     driver_opts: {type: nfs, o: "addr=192.0.2.20,nfsvers=4", device: ":/blog"}
//! ```
//!
//! ## Fix
//!
//! Give all replicas the same keys and salts, with `WORDPRESS_AUTH_KEY_FILE` and the seven variables like it. Or share
//! the whole directory, which has `wp-config.php`:
//!
//! ```yaml good
//! services:
//!   blog:
//!     image: wordpress:6.8
//!     environment: {WORDPRESS_DB_HOST: db.example.com}
//!     volumes: ["site:/var/www/html"]
//!     deploy: {replicas: 2}
//! volumes:
//!   site:
//!     driver_opts: {type: nfs, o: "addr=192.0.2.20,nfsvers=4", device: ":/site"}
//! ```
//!
//! ## Source
//!
//! docker-library/wordpress, `docker-entrypoint.sh` and `wp-config-docker.php`.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::files::may_exist;
use crate::behavior::services::{
    backticked_name, command_line, has_several_tasks, has_unknown_variable, recognized_image,
    service_report_location,
};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::built::is_built;

pub(crate) const RULE: Rule = Rule {
    id: "replicas-make-own-keys",
    summary: "replicas do not accept each other's logins",
    group: Group::Storage,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Reports a `wordpress` service whose replicas each write their own `wp-config.php`, with random keys for the login
/// cookie.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    // A private copy or a locally built image may have its own settings, and the `cli` tags serve no site.
    let is_stock = recognized_image(service).is_some_and(|it| {
        it.name() == "wordpress" && !it.is_copy() && !it.tag.is_some_and(|tag| tag.contains("cli"))
    });
    if !is_stock || !has_several_tasks(service, stack) || is_built(service, stack) {
        return;
    }

    let has_variable =
        |start: &str| service.environment.iter().any(|it| it.name.starts_with(start));
    // The entrypoint writes the file only if a `WORDPRESS_` variable is set and its working directory has none yet.
    // Another command may skip that step.
    let writes_settings = has_variable("WORDPRESS_")
        && command_line(service).next().is_none()
        && service.working_dir.is_none()
        && !may_exist(service, "/var/www/html/wp-config.php");
    // `WORDPRESS_LOGGED_IN_KEY` and `WORDPRESS_LOGGED_IN_SALT` give all replicas the same keys.
    let may_have_keys = has_variable("WORDPRESS_LOGGED_IN_") || has_unknown_variable(service);
    // With sticky sessions, a user stays on the replica that signed the cookie. Traefik enables them through the
    // name of a label, and a label with `cookie` in its value may do the same for another proxy.
    let mut labels = service.deploy.iter().flat_map(|it| &it.labels);
    let is_sticky = labels.any(|it| it.name.contains("sticky.cookie") || it.contains("cookie"));
    if !writes_settings || may_have_keys || is_sticky {
        return;
    }

    let message = format!(
        "each replica of {} makes its own keys, so a login is not valid on the others",
        backticked_name(service)
    );
    context.report(service_report_location(service), message).help(
        Help::from(
            "give them secrets for `WORDPRESS_NAME_KEY_FILE` and `WORDPRESS_NAME_SALT_FILE`, where `NAME` is each of \
             `AUTH`, `SECURE_AUTH`, `LOGGED_IN` and `NONCE`",
        )
        .or("mount one `wp-config.php` in `/var/www/html` for all of them"),
    );
}
