//! Advice for changes that Docker refuses.

use swarm_plan_core::plan::diff::{Change, Diff, Object, Outcome, Remark};

use crate::deployers::command::Command;
use crate::output::changes::Reviewed;

/// Returns how to avoid the refusal of a change, or `None` if no fix is known. `message` is Docker's
/// error, with secrets masked.
pub(super) fn advice(it: &Reviewed, change: &Change, message: Option<&str>) -> Option<String> {
    let (diff, shares_files) = (it.diff, it.review.shares_files);
    let has = |path: &str| change.fields.iter().any(|it| it.path == path);
    let is_renamed = |it: &Remark| matches!(it, Remark::RenamedFrom { runs_on: true, .. });
    let guessed_stack = it.review.is_name_guessed.then_some(diff.name);
    if let Some(commands) = free_ports(diff, change, guessed_stack) {
        return Some(format!("free the port before the deploy: {commands}"));
    }
    if let Some((object, name)) = message.and_then(missing_object) {
        let create = Command::docker(object).text("create").argument(name).text("FILE");
        return Some(format!("create it before the deploy: {create}"));
    }
    match (change.object, change.outcome) {
        (Object::Secret | Object::Config, Outcome::Fails) if has("Data") => {
            let exists = |name: &str| {
                diff.running.secrets.contains_key(name) || diff.running.configs.contains_key(name)
            };
            let (word, name) = (change.object.word(), next_name(&change.name, &exists));
            // A `name` in a shared file would give the object of one stack to all of them.
            let prefix = format!("{}_", diff.name);
            let is_key = change.name.strip_prefix(&prefix) == change.key.as_deref();
            Some(match name.strip_prefix(&prefix).filter(|_| shares_files && is_key) {
                Some(key) => {
                    format!("give the {word} a new key, such as `{key}`, and keep its `target`")
                }
                None => format!("give the {word} a new name, such as `name: {name}`"),
            })
        }
        (Object::Service, Outcome::Fails) if has("Mode") => Some(format!(
            "remove the service before the deploy: {}",
            Command::remove_service(&change.name, guessed_stack)
        )),
        (Object::Service, Outcome::Fails) if change.remarks.iter().any(is_renamed) => {
            Some("deploy with `--prune`, which removes the old service first".to_owned())
        }
        _ => None,
    }
}

/// Returns the kind and the name of the external secret or config that Docker's error misses.
fn missing_object(message: &str) -> Option<(&'static str, &str)> {
    let name = |object| Some((object, message.split_once(&format!(": {object} not found: "))?.1));
    name("secret").or_else(|| name("config"))
}

/// Returns the commands that free the ports which a service needs and another one still publishes.
fn free_ports(diff: &Diff, change: &Change, guessed_stack: Option<&str>) -> Option<String> {
    let mut commands: Vec<String> = Vec::new();
    let mut free = |service: &str, port: &str| {
        let specs =
            diff.running.services.get(service).and_then(|it| it.spec.endpoint_spec.as_ref());
        let mut ports = specs.iter().flat_map(|it| &it.ports);
        let held = ports.find(|it| format!("{}/{}", it.published_port, it.transport()) == port);
        let command = held.map(|it| {
            let udp = if it.transport() == "tcp" { "" } else { "/udp" };
            let port = format!("{}{udp}", it.target_port);
            let update = Command::docker("service update").option("--publish-rm", &port);
            update.service(service, guessed_stack).to_string()
        });
        commands.extend(command);
    };
    for remark in &change.remarks {
        match remark {
            Remark::PortFreed { port, by } => free(by, port),
            Remark::PortSwapped { port, by } => {
                free(by, port);
                let other = diff.changes().find(|it| it.name == *by)?;
                for other_remark in &other.remarks {
                    if let Remark::PortSwapped { port, by } = other_remark {
                        free(by, port);
                    }
                }
            }
            _ => {}
        }
    }
    commands.sort();
    commands.dedup();
    (!commands.is_empty()).then(|| commands.join(" && "))
}

/// Returns the next unused versioned name: `site_v2` after `site`, `site_v3` after `site_v2`.
fn next_name(name: &str, exists: &dyn Fn(&str) -> bool) -> String {
    let stem = name.trim_end_matches(|it: char| it.is_ascii_digit());
    let (stem, mut number) = match name[stem.len()..].parse::<u32>() {
        Ok(number) if stem.trim_end_matches('v').ends_with(['_', '-', '.']) => {
            (stem.to_owned(), number)
        }
        _ => (format!("{name}_v"), 1),
    };
    loop {
        number = number.saturating_add(1);
        let next = format!("{stem}{number}");
        if !exists(&next) || number == u32::MAX {
            return next;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::next_name;

    #[test]
    fn suggested_name_is_unused() {
        let exists = |name: &str| name == "shop_site_v2";
        assert_eq!(next_name("shop_site", &exists), "shop_site_v3");
        assert_eq!(next_name("site-7", &exists), "site-8");
        assert_eq!(next_name("shop_site_v1", &exists), "shop_site_v3");
        assert_eq!(next_name("ipv4", &|_| false), "ipv4_v2");
        assert_eq!(next_name("tls1", &|_| false), "tls1_v2");
    }
}
