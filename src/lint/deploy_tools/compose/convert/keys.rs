//! Removes the keys that Swarm has no use for, and gives each value the type that Docker wants.

use swarm_plan_core::stack::keys::{self, NEWEST, Shape, Type};
use swarm_plan_core::value::cast::Cast;
use swarm_plan_core::value::duration;
use swarm_plan_core::yaml::{Entry, Node, Value};

use crate::deploy_tools::compose::convert::converter::ComposeConverter;
use crate::deploy_tools::compose::convert::{ConversionNoteKind, InvalidProject, nodes};
use crate::deploy_tools::compose::scalars::read_long_duration;
use crate::deploy_tools::compose::template;
use crate::deploy_tools::tree;

/// The advice for the top-level `jobs` of Compose.
pub(crate) const JOBS_AS_SERVICES: &str =
    "move each job to `services`, with `mode: replicated-job` under `deploy`";

const DO_WITHOUT: &str = "do without it, or keep this service outside the swarm";

/// For a key that changes nothing in a running container.
const NO_CHOICE: &str = "";

const SERVICE: &str = "services.*";
const GPUS: &str =
    "add the devices to the nodes as generic resources, and reserve them with `generic_resources`";
const MODELS: &str = "run the model as an ordinary service";
const POOLS: &str = "do without, or create the network yourself and declare it as `external`";

/// The keys of Compose that a stack cannot express: the path of their mapping, the keys, and the choices.
const LOST: &[(&str, &[&str], &str)] = &[
    ("", &["jobs"], JOBS_AS_SERVICES),
    ("", &["models"], MODELS),
    (SERVICE, &["attach", "develop", "expose", "pull_refresh_after"], NO_CHOICE),
    (SERVICE, &["models"], MODELS),
    (
        SERVICE,
        &["cpu_shares", "cpuset", "cpu_count", "cpu_percent", "cpu_rt_period", "cpu_rt_runtime"],
        "do without it, or use `cpus` under `deploy.resources`",
    ),
    (SERVICE, &["memswap_limit", "mem_swappiness", "oom_kill_disable", "blkio_config"], DO_WITHOUT),
    (SERVICE, &["storage_opt", "security_opt", "userns_mode", "pid", "ipc", "uts"], DO_WITHOUT),
    (SERVICE, &["cgroup", "cgroup_parent", "annotations", "mac_address", "domainname"], DO_WITHOUT),
    (SERVICE, &["dns_opt", "devices", "device_cgroup_rules"], DO_WITHOUT),
    (SERVICE, &["pre_start"], "run the step as a job, or in the entrypoint"),
    (SERVICE, &["post_start", "pre_stop"], "run the command in a wrapper that is the entrypoint"),
    (
        SERVICE,
        &["platform"],
        "do without it, or add constraints on `node.platform.os` and `node.platform.arch`",
    ),
    (SERVICE, &["external_links"], "attach both sides to an external overlay network"),
    (SERVICE, &["volumes_from"], "repeat the mounts, and keep both services on one node"),
    (SERVICE, &["runtime"], "make it the `default-runtime` of the nodes that run the service"),
    (SERVICE, &["gpus"], GPUS),
    (SERVICE, &["privileged"], "add the capabilities that the service needs to `cap_add`"),
    (SERVICE, &["group_add"], "name one group in `user`, as `UID:GID`"),
    (SERVICE, &["use_api_socket"], "mount `/var/run/docker.sock`, and choose the node"),
    ("services.*.deploy.resources.reservations", &["devices"], GPUS),
    ("services.*.ports.[]", &["name", "app_protocol"], NO_CHOICE),
    ("services.*.networks.*", &["ipv4_address", "ipv6_address"], "call the service by its name"),
    (
        "services.*.networks.*",
        &["priority", "gw_priority", "interface_name", "link_local_ips", "mac_address"],
        DO_WITHOUT,
    ),
    ("networks.*.ipam", &["options"], POOLS),
    ("networks.*.ipam.config.[]", &["gateway", "ip_range", "aux_addresses"], POOLS),
];

const OOM_SCORE: (&str, &str) = (
    "some versions of the Docker client ignore `oom_score_adj`",
    "check the service with `docker service inspect` after the deploy",
);

/// Returns the choices for a key that is lost.
fn lost(path: &[&str], key: &str) -> Option<&'static str> {
    let is_at = |pattern: &str| {
        let parts = || pattern.split('.').filter(|it| !it.is_empty());
        parts().count() == path.len()
            && parts().zip(path).all(|(part, step)| part == "*" || part == *step)
    };
    let (_, _, choices) =
        LOST.iter().find(|(pattern, keys, _)| keys.contains(&key) && is_at(pattern))?;
    Some(choices)
}

impl ComposeConverter<'_, '_> {
    pub(super) fn keys(&mut self, root: &mut Node) -> Result<(), InvalidProject> {
        self.visit(root, &[])
    }

    /// Makes the object on `path` the current one, and returns the key in it to which the path leads.
    fn locate<'p>(&mut self, path: &[&'p str]) -> &'p str {
        self.enter(&path[..path.len().min(2)]);
        path.get(2).copied().unwrap_or_default()
    }

    /// Adapts the node at `path`, and all below it, to Docker's schema: removes the keys that Swarm lacks, converts the
    /// types of scalars, and drops repeated items where Docker wants them unique.
    fn visit(&mut self, node: &mut Node, path: &[&str]) -> Result<(), InvalidProject> {
        let shapes = keys::shapes(path, NEWEST);
        match &mut node.value {
            // The schema says nothing about this path, as below an `x-` key.
            _ if shapes.is_empty() => {}
            Value::List(items) => {
                let is_set = shapes.iter().any(|it| matches!(it, Shape::List { unique: true, .. }));
                for mut item in std::mem::take(items) {
                    self.visit(&mut item, &[path, &["[]"]].concat())?;
                    if !is_set || !items.contains(&item) {
                        items.push(item);
                    }
                }
            }
            Value::Map(map) => {
                for mut entry in std::mem::take(&mut map.entries) {
                    let is_kept = self.adapt_entry(&mut entry, path, &shapes)?;
                    if is_kept {
                        map.entries.push(entry);
                    }
                }
            }
            _ => self.retype(node, path, &shapes),
        }
        Ok(())
    }

    /// Adapts one entry of the Compose tree, and everything below it, to Docker's schema. Returns `false` if the caller
    /// must remove it.
    ///
    /// `parent` is the path of its mapping, such as `["services", "web"]`, and `shapes` are what the schema allows for
    /// that mapping. Fails for a key that neither Compose nor Docker has.
    fn adapt_entry(
        &mut self,
        entry: &mut Entry,
        parent: &[&str],
        shapes: &[&Shape],
    ) -> Result<bool, InvalidProject> {
        let name = entry.key.text.clone();
        let span = nodes::extent(entry);
        let path = [parent, &[&name]].concat();
        // This is the key under which notes about the entry are listed.
        let key = self.locate(&path);
        // Docker refuses a key such as `8080` unless it is in quotes.
        entry.key.is_text = true;

        // A key can only be unknown in a *record*, a mapping with fixed keys such as `deploy`. In `labels`, the user
        // chooses them. Some records also allow any other key (`is_open`), or `x-` extensions.
        let record =
            shapes.iter().find_map(|it| if let Shape::Record(it) = it { Some(*it) } else { None });
        let is_unknown = record.is_some_and(|record| {
            record.key(&name).is_none()
                && !record.is_open(NEWEST)
                && !record.is_extension(&name, NEWEST)
        });
        if !self.is_key_kept(entry, parent, &path, key, is_unknown)? {
            return Ok(false);
        }

        // The schema has this key of a service, but some versions of the Docker client ignore it.
        if matches!(path[..], [_, _, "oom_score_adj"]) {
            self.note_decision_needed(key, span, "", OOM_SCORE);
        }

        // Remove a setting that the visit has emptied, such as `reservations` with only `devices`.
        let was_filled = !tree::entries(&entry.node).is_empty();
        self.visit(&mut entry.node, &path)?;
        let is_emptied = was_filled && nodes::is_blank(&entry.node);
        // An entry higher up than `services.web.KEY` is a whole section or object, which stays even if it is empty.
        let is_setting = record.is_some() && parent.len() > 1;
        Ok(!(is_setting && is_emptied))
    }

    /// Returns whether an `entry` of the Compose file stays in the stack file. If not, adds a note about its removal
    /// under `key`.
    ///
    /// `path` is `parent` followed by the entry's name. `is_unknown` means that Docker's schema lacks the key. That is
    /// an error unless it is a known key of Compose, or an `x-` extension.
    fn is_key_kept(
        &mut self,
        entry: &Entry,
        parent: &[&str],
        path: &[&str],
        key: &str,
        is_unknown: bool,
    ) -> Result<bool, InvalidProject> {
        let name = &entry.key.text;
        let span = nodes::extent(entry);
        let shapes = keys::shapes(path, NEWEST);
        let needs_value = !shapes.is_empty() && !takes(&shapes, Type::Null);
        let lacks_value = needs_value && entry.node.is_null();

        // `lost` knows the Compose keys that Swarm lacks, and returns what the user can do instead.
        match lost(parent, name) {
            // The user has to make up for a key such as `privileged`, unless it is switched off anyway.
            Some(choices) if choices != NO_CHOICE && !nodes::is_blank(&entry.node) => {
                let message = format!("Swarm has no `{name}`, so it is left out");
                self.note(ConversionNoteKind::Decision, key, span, "", (&message, choices));
                Ok(false)
            }
            // Assume that Compose would refuse this key too.
            None if is_unknown && !name.starts_with("x-") => {
                let message = format!("neither Compose nor Docker has the key `{name}` here");
                Err(InvalidProject::at(entry.key.span, message))
            }
            None if !is_unknown && !lacks_value => Ok(true),
            // What remains changes nothing: a blank value, an `x-` key that Docker rejects here, or a key such as
            // `expose`, for which there is nothing to decide (`NO_CHOICE`).
            _ => {
                let message = format!("`{name}` is removed, because it has no effect");
                self.note_translation(key, span, &message);
                Ok(false)
            }
        }
    }

    /// Converts a scalar whose type only Compose accepts.
    ///
    /// For example, `cpus: 0.5` under `limits` becomes a string, and the duration `1d` is written in hours.
    /// `shapes` are what Docker's schema allows at `path`.
    fn retype(&mut self, node: &mut Node, path: &[&str], shapes: &[&Shape]) {
        let key = self.locate(path);
        let is_duration = shapes.iter().any(|it| matches!(it, Shape::Duration { .. }));

        // The first case that applies gives the new value, and `None` leaves it as it is. Durations come first, because
        // `1d` has the right type, a string, but a unit that Docker lacks.
        let value = if is_duration && let Some(length) = read_long_duration(&self.value(Some(node)))
        {
            // `fixed` tells the user if a variable is replaced by its present value.
            self.fixed(key, node);
            Some(Value::Text(duration::format(length)))
        } else if is_accepted(&node.value, path, shapes)
            // A shape that names no type accepts any.
            || shapes.iter().any(|it| it.types().is_empty())
        {
            None
        } else if node.as_text().is_some() {
            // Docker wants a number or a boolean, as for `replicas: "2"`. Text that is neither stays.
            from_text(&self.fixed(key, node), path, shapes)
        } else if takes(shapes, Type::Text) {
            // Docker wants text here. A value that has no text form of its own keeps its spelling in the file.
            let span = node.span();
            let written =
                || self.sources.get(span.source).text.get(span.range()).map(str::to_owned);
            tree::scalar_text(node).or_else(written).map(Value::Text)
        } else {
            None
        };

        if let Some(value) = value {
            self.note_translation(
                key,
                node.span(),
                "a value is written in the type that Docker wants",
            );
            *node = nodes::new(value, node.span());
        }
    }
}

/// Whether Docker accepts the type of a scalar at `path`, where its schema allows these `shapes`.
fn is_accepted(value: &Value, path: &[&str], shapes: &[&Shape]) -> bool {
    match value {
        Value::Text(text) => {
            // At some paths, Docker converts a text after it has replaced the variables, as in `replicas: ${COUNT}`.
            let is_cast = || {
                !template::names_in(text).is_empty() && Cast::for_path(&path.join(".")).is_some()
            };
            takes(shapes, Type::Text) || is_cast()
        }
        Value::Bool(_) => takes(shapes, Type::Bool),
        Value::Int(_) | Value::Uint(_) | Value::Float(_) => {
            takes(shapes, Type::Number) || takes(shapes, Type::Integer)
        }
        // The schema has no type for an unquoted date such as `2024-01-01`.
        Value::Timestamp(_) => false,
        _ => true,
    }
}

/// Reads a text as the boolean or number that Docker wants at `path`.
fn from_text(text: &str, path: &[&str], shapes: &[&Shape]) -> Option<Value> {
    if path.last() == Some(&"mode") {
        return i64::from_str_radix(text.trim_start_matches("0o"), 8).ok().map(Value::Int);
    }

    let casts =
        [(Type::Bool, Cast::Boolean), (Type::Integer, Cast::Integer), (Type::Number, Cast::Float)];
    let (_, cast) = casts.iter().find(|(kind, _)| takes(shapes, *kind))?;
    cast.read(text).ok().map(Value::from)
}

fn takes(shapes: &[&Shape], wanted: Type) -> bool {
    shapes.iter().any(|it| it.types().contains(&wanted))
}
