//! A part of a stack as a file that Docker reads back to the same specs. The output of
//! `docker stack config` is no such file.

use std::collections::BTreeSet;

use crate::source::Named;
use crate::stack::model::text;
use crate::stack::show::{ShownFields, file_object, name, network, service, sorted, volume};
use crate::stack::{Service, Stack, Volume};
use crate::yaml::emit::{self, Item};

/// Returns a stack file with the services that have these keys, and all networks, volumes, secrets
/// and configs. It needs no variables, and can be deployed from any directory.
///
/// It has no `version`, because an old one does not allow the long syntax of ports and mounts.
pub fn show_deployable(stack: &Stack, keys: &[&str]) -> String {
    let mut out = ShownFields::default();
    let chosen = stack.services.iter().filter(|it| keys.contains(&it.name.value.as_str()));
    out.always("services", sorted(chosen.map(|it| (name(it), deployable(it))).collect()));
    out.section("networks", &stack.networks, network);
    out.section("volumes", &stack.volumes, deployable_volume);
    out.section("secrets", &stack.secrets, file_object);
    out.section("configs", &stack.configs, file_object);

    let mut document = out.item();
    list_nameless(&mut document);
    escape(&mut document);
    emit::document(&document)
}

/// The keys that are left out. `environment` has the content of the env files. A deploy ignores the others,
/// but refuses the duplicates that merged files can have in them.
const LEFT_OUT: [&str; 9] = [
    "build",
    "depends_on",
    "devices",
    "env_file",
    "expose",
    "external_links",
    "links",
    "security_opt",
    "tmpfs",
];

/// Returns a service in a form that can be deployed again with the same result.
///
/// It starts from what `docker stack config` prints, and corrects the fields that Docker would refuse, or read back as
/// something else.
fn deployable(written: &Named<Service>) -> Item {
    let mut plain = written.clone();
    correct_values(&mut plain.value);

    let mut out = service::fields(&plain);
    // Drop `env_file`, whose content is in `environment`, and the keys that a deploy ignores, such as `build`.
    out.entries.retain(|(key, _)| !LEFT_OUT.contains(&key.as_str()));
    for (key, item) in &mut out.entries {
        make_field_deployable(key, item, written);
    }

    // Printing leaves out `dns: []`, but Docker 28 sends another spec for it than for no list.
    for (key, list) in [("dns", &written.dns), ("dns_search", &written.dns_search)] {
        if list.as_ref().is_some_and(Vec::is_empty) {
            out.always(key, Item::List(Vec::new()));
        }
    }
    out.item()
}

/// Prepares a merged service to be written as a stack file again. Drops its `x-` extensions, and corrects the
/// capabilities, extra hosts and memory sizes that Docker would not read back.
fn correct_values(service: &mut Service) {
    service.extras.clear();
    for capabilities in [&mut service.cap_add, &mut service.cap_drop] {
        let mut seen = BTreeSet::new();
        capabilities.retain(|it| seen.insert(it.value.clone()));
    }

    let mut seen = BTreeSet::new();
    for host in &mut service.extra_hosts {
        // The schema wants unique items, but accepts `db=10.0.0.5` next to `db:10.0.0.5`.
        let is_repeated = !seen.insert(host.value.clone());
        // Docker looks for `=` before `:`, so it would split an entry that contains one at the wrong place.
        if is_repeated || host.contains('=') {
            host.value = host.replacen(':', "=", 1);
        }
    }

    let resources = service.deploy.iter_mut().map(|it| &mut it.resources);
    for resource in resources.flat_map(|it| it.limits.iter_mut().chain(&mut it.reservations)) {
        // A negative size is one that has overflowed, so write the largest possible one instead.
        if let Some(memory) = &mut resource.memory
            && memory.value < 0
        {
            memory.value = i64::MAX;
        }
    }
}

/// Rewrites the field `key` of a service if Docker's schema might refuse the form in which
/// `docker stack config` prints it. `item` is that form, and `written` is the service that it came from.
fn make_field_deployable(key: &str, item: &mut Item, written: &Service) {
    match (key, &mut *item) {
        // The schema restricts the keys of these two mappings, but not the items of the equivalent lists.
        ("environment", _) if written.environment.iter().any(|it| it.name.is_empty()) => {
            let lines = written.environment.iter().map(|variable| match &variable.value {
                Some(value) => Item::Text(format!("{}={}", variable.name.value, value.value)),
                None => Item::text(&variable.name),
            });
            *item = Item::List(lines.collect());
        }
        ("networks", Item::Map(networks))
            if networks.iter().all(|(_, options)| *options == Item::Null) =>
        {
            *item = Item::List(networks.iter().map(|(name, _)| Item::text(name)).collect());
        }
        // The schema wants unique items, so a repeated port is written in the short syntax instead.
        ("ports", Item::List(items)) => shorten_repeated_ports(items, written),
        // Printing leaves out zeros and empty strings, but the schema requires the keys below.
        ("ulimits", Item::Map(limits)) => {
            for (_, limit) in limits {
                require(limit, "soft", Item::Int(0));
                require(limit, "hard", Item::Int(0));
            }
        }
        ("volumes", Item::List(mounts)) => {
            for mount in mounts {
                require(mount, "type", Item::text(""));
            }
        }
        _ => {}
    }
}

/// Writes repeated ports in short syntax, because a port can be repeated only in the other syntax.
fn shorten_repeated_ports(items: &mut [Item], written: &Service) {
    let mut seen = BTreeSet::new();
    for (item, port) in items.iter_mut().zip(&written.ports) {
        let published = port.published.as_ref().map_or(0, |it| it.value);
        let target = port.target.as_ref().map_or(0, |it| it.value);
        let short = format!("{published}:{target}/{}", text(port.protocol.as_ref()));
        if text(port.mode.as_ref()) == "ingress" && !seen.insert(short.clone()) {
            *item = Item::Text(short);
        }
    }
}

fn deployable_volume(written: &Volume) -> Item {
    let mut item = volume(written);
    if written.driver_opts.is_some() {
        require(&mut item, "driver_opts", Item::Map(Vec::new()));
    }
    item
}

/// Adds a key to a mapping that has left it out for being `empty`.
fn require(item: &mut Item, key: &str, empty: Item) {
    if let Item::Map(fields) = item
        && fields.iter().all(|(name, _)| name != key)
    {
        fields.push((key.to_owned(), empty));
    }
}

/// Rewrites labels and sysctls as a list if one has no name. Docker's schema refuses an empty key.
fn list_nameless(item: &mut Item) {
    let Item::Map(fields) = item else { return };
    for (key, value) in fields {
        match value {
            Item::Map(entries)
                if matches!(key.as_str(), "labels" | "sysctls")
                    && entries.iter().any(|(name, _)| name.is_empty()) =>
            {
                let lines = entries.iter().map(|(name, value)| match value {
                    Item::Text(value) => Item::Text(format!("{name}={value}")),
                    _ => Item::text(name),
                });
                *value = Item::List(lines.collect());
            }
            _ => list_nameless(value),
        }
    }
}

/// Doubles each `$` in the values; Docker does not interpolate keys. Also quotes text that a block would alter.
fn escape(item: &mut Item) {
    match item {
        Item::Text(text) => {
            *text = text.replace('$', "$$");
            if text.starts_with(char::is_whitespace) {
                *item = Item::quoted(text);
            }
        }
        Item::List(items) => items.iter_mut().for_each(escape),
        Item::Map(fields) => fields.iter_mut().for_each(|(_, value)| escape(value)),
        _ => {}
    }
}
