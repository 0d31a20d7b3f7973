//! Finds the images of a stack and the hosts that a proxy serves for it, and the variables that supply them.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use regex::Regex;

use crate::cluster::served_hosts;
use crate::private::pieces;
use crate::source::{Sources, Span};
use crate::stack::committed_value::written_string;
use crate::stack::{Service, Stack};
use crate::swarm::convert::IMAGE_LABEL;
use crate::swarm::spec::ServiceSpec;
use crate::value::interpolation::substitute;

/// What a reviewer has to read in a release.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NameKind {
    Image,
    /// A host that a proxy serves.
    Host,
}

/// A variable of the deploy that supplies such a name, or a part of it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct NameVariable {
    pub kind: NameKind,
    pub name: String,
}

/// Returns the images and the served hosts of a service.
pub fn names_in(spec: &ServiceSpec) -> Vec<(NameKind, &str)> {
    let container = &spec.task_template.container_spec;
    let images = spec.labels.get(IMAGE_LABEL).into_iter().chain([&container.image]);

    let labels =
        spec.labels.iter().chain(&container.labels).map(|(name, value)| (&**name, &**value));
    let entries = labels.chain(container.env.iter().filter_map(|it| it.split_once('=')));
    let hosts = entries.flat_map(|(name, value)| served_hosts(name, value));
    images.map(|it| (NameKind::Image, &**it)).chain(hosts.map(|it| (NameKind::Host, it))).collect()
}

/// Returns the variables that supply such names to any service of a `stack`.
pub fn of_stack(stack: &Stack, sources: &Sources) -> BTreeSet<NameVariable> {
    stack.services.iter().flat_map(|it| of_service(it, sources)).collect()
}

/// Returns the variables that supply the image of a `service`, or a host that a reverse proxy serves for it. Examples
/// are `TAG` in `image: shop:${TAG}`, and `DOMAIN` in `VIRTUAL_HOST=${DOMAIN}`.
pub fn of_service(service: &Service, sources: &Sources) -> BTreeSet<NameVariable> {
    let mut found = BTreeSet::new();
    let mut add_variables_in = |kind, text: &str| {
        let uses = substitute(text, &|_| None).uses;
        found.extend(uses.into_iter().map(|it| NameVariable { kind, name: it.name }));
    };

    if let Some(image) = service.image.as_ref().and_then(|it| written_string(it.span(), sources)) {
        add_variables_in(NameKind::Image, &with_plain_uses(&image));
    }
    for (name, span) in labels_and_variables(service) {
        let Some(written) = written_string(span, sources).filter(|it| it.contains('$')) else {
            continue;
        };
        // Reduce `${A:?set it}` to `${A}`, or its message would be taken for another host.
        let written = with_plain_uses(&written);
        // An item of a list starts with `NAME=`. A `=` after a `(` is inside a Traefik rule instead.
        let value = written
            .split_once('=')
            .filter(|(key, _)| !key.contains('('))
            .map_or(&*written, |(_, value)| value);
        // A variable can be a whole Traefik rule, as in `rule=${RULE}`, and then supplies whatever host that has.
        let is_whole_rule = !value.contains('(') && accepts_traefik_rule(name);
        let hosts = served_hosts(name, value);
        if hosts.is_empty() && is_whole_rule {
            add_variables_in(NameKind::Host, value);
        }
        for host in hosts {
            add_variables_in(NameKind::Host, host);
        }
    }

    // `environment: [VIRTUAL_HOST]` passes a variable on without a `$`.
    let passed = service.environment.iter().filter(|it| it.from_shell || it.value.is_none());
    let passed = passed.map(|it| &it.name.value).filter(|it| accepts_plain_host(it));
    found.extend(passed.map(|it| NameVariable { kind: NameKind::Host, name: it.clone() }));
    found
}

/// Whether a proxy would find a host if the label or variable with this `name` had a Traefik rule as its value.
fn accepts_traefik_rule(name: &str) -> bool {
    !served_hosts(name, "Host(a)").is_empty()
}

/// Whether a proxy takes the value of the label or variable with this `name` for a host, as for `VIRTUAL_HOST`.
fn accepts_plain_host(name: &str) -> bool {
    !served_hosts(name, "a").is_empty()
}

/// Writes each use of a variable as `${NAME}`, followed by those in its default. Otherwise `${A:?set it}` would seem to be
/// two hosts, and `${A:-${B}}` to have only one variable.
fn with_plain_uses(written: &str) -> String {
    static NAME: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"\$\{?([A-Za-z_][A-Za-z0-9_]*)").expect("a valid pattern"));

    let uses = substitute(written, &|_| None).uses.into_iter().map(|it| it.range);
    pieces::replaced(written, &pieces::merged(uses.collect()), |used| {
        NAME.captures_iter(used).flat_map(|it| ["${", &it[1], "}"].map(str::to_owned)).collect()
    })
}

/// Returns the name of each label and variable of a service, with the span of its value.
fn labels_and_variables(service: &Service) -> impl Iterator<Item = (&str, Span)> {
    let labels = service.labels.iter().chain(service.deploy.iter().flat_map(|it| &it.labels));
    let variables = service.environment.iter().filter(|it| it.env_file.is_none());
    let labels = labels.map(|it| (it.name.value.as_str(), it.value.span()));
    labels.chain(variables.map(|it| (it.name.value.as_str(), it.place.span)))
}
