//! Host name is similar to the name of a service.
//!
//! ## Why
//!
//! Docker's DNS server knows the names of the services on a network. It cannot find a misspelled
//! name, the name of an image, or a `container_name`.
//!
//! The finding is only an info if another stack can have a service of that name, because the service
//! is on an external network.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     environment: {DATABASE_URL: "postgres://databse:5432/shop"}
//!   database:
//!     image: example/database:4.2
//! ```
//!
//! ## Fix
//!
//! Write the name of the service:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     environment: {DATABASE_URL: "postgres://database:5432/shop"}
//!   database:
//!     image: example/database:4.2
//! ```
//!
//! ## Source
//!
//! Docker's manual, "Networking with overlay networks".

use crate::diagnostic::Severity;
use crate::edit::Patch;
use crate::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::hosts::{Address, addresses, may_resolve_otherwise, service_named};
use crate::rules::reach::is_isolated;
use crate::rules::services::{known, program};
use crate::rules::words::{change_to, code, guess};
use crate::source::Named;
use crate::stack::{Service, Stack};

pub(crate) const RULE: Rule = Rule {
    id: "misspelt-host",
    summary: "host name is similar to the name of a service",
    group: Group::References,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits =
    Traits { suggests_spelling: true, needs_all_files: true, ..Traits::USUAL };

/// The minimum length of a name that is checked for typos. Shorter names often differ in one letter
/// by chance.
const SHORTEST_TYPO: usize = 5;

/// Parts of the names of settings whose host is not looked up in Docker's DNS server.
const NOT_RESOLVED: &[&str] = &["ALLOWED", "EXTERNAL", "PUBLIC", "VHOST", "VIRTUAL"];

fn check(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    for address in addresses(service) {
        let host = address.host;
        // An argument such as `redis:7` can be an image, and `HOSTNAME` is usually only displayed.
        let is_address = !address.scheme.is_empty() || !matches!(address.setting, "" | "HOSTNAME");
        if host.contains('.')
            || !is_address
            || address.setting_has(NOT_RESOLVED)
            || address.setting_has(&["IMAGE"])
            || service_named(host, stack).is_some()
            || may_resolve_otherwise(host, service, stack)
        {
            continue;
        }
        let others = || stack.services.iter().filter(|it| it.name.value != service.name.value);
        let same = others().find(|it| is_other_spelling(host, it, stack));
        let similar = || others().find(|it| is_typo(host, &it.name.value) || runs(&address, it));
        let Some(meant) = same.or_else(similar).map(|it| it.name.value.as_str()) else { continue };
        let start = address.text.value.rfind(&format!("@{host}")).map(|it| it + 1);
        let start = start.or_else(|| Some(address.text.value.find(&format!("//{host}"))? + 2));
        let start = start.or_else(|| address.text.value.find(host)).unwrap_or_default();
        let is_whole = found
            .text(address.text.span())
            .trim_matches(['"', '\''])
            .ends_with(&address.text.value);
        let patch = Patch::part(address.text.place, &(start..start + host.len()), meant);
        let finding = found
            .report(address.text, format!("there is no service {} in this stack", code(host)))
            .help(guess(meant))
            .fix(Patch::risky(patch.filter(|_| is_whole), change_to(Some(meant))));
        if same.is_none() && !is_isolated(service, stack) {
            finding.at_most(Severity::Info);
        }
    }
}

/// Whether a host is the service's name with other separators, or a name that only
/// `docker compose` gives to its container.
fn is_other_spelling(host: &str, service: &Named<Service>, stack: &Stack) -> bool {
    let plain = |name: &str| name.replace(['-', '_'], "").to_ascii_lowercase();
    let (host_letters, name) = (plain(host), plain(&service.name.value));
    let full_name = plain(&stack.surroundings.stack_name) + &name;
    host_letters == name
        || host_letters == full_name
        || host_letters.strip_suffix('1') == Some(&full_name)
        || service.container_name.as_ref().is_some_and(|it| it.value == host)
}

/// Whether two names differ in one letter. Names that differ in a number or in a suffix such as
/// `-b` are usually members of one group.
fn is_typo(host: &str, name: &str) -> bool {
    let digits = |text: &str| text.chars().filter(char::is_ascii_digit).collect::<String>();
    let stem = |text: &'_ str| text.rfind(['-', '_']).filter(|it| it + 2 == text.len());
    name.len() >= SHORTEST_TYPO
        && host.len().abs_diff(name.len()) <= 1
        && digits(host) == digits(name)
        && stem(name).is_none()
        && strsim::damerau_levenshtein(host, name) == 1
}

/// Whether the host is the name of the server that a service runs, such as `postgres`.
fn runs(address: &Address, service: &Service) -> bool {
    known(service).is_some_and(|known| {
        let product = known.product;
        let is_named = program(service) == Some(address.host)
            || product.speaks.eq_ignore_ascii_case(address.host);
        is_named && !product.ports.is_empty()
    })
}
