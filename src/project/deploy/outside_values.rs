//! Finds the values that a deploy gets from outside Git, and the services that depend on them.

use std::collections::BTreeSet;
use std::sync::Arc;

use swarm_plan_core::image::{keeping, recognize_image};
use swarm_plan_core::source::{Sources, Span};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::model::{Text, text};
use swarm_plan_core::stack::{Service, Stack, VariableUse};
use swarm_plan_lint::deploy_tools::fresh_value::FreshValue;

use crate::deploy::{DeployInputs, Workspace, full_path, variables};
use crate::repository::disk::is_in_index;

/// Every shell sets these. They describe the machine, and say nothing about what is deployed.
pub(super) const MACHINE_VARIABLES: [&str; 3] = ["HOME", "PWD", "USER"];

/// A variable from outside Git that restarts a service in a typical release: it can hold the tag of the image, or is
/// new each time.
///
/// Both sides of a comparison get the same value for it, so their specs don't show that restart.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ReleaseVariable {
    pub name: String,
    /// The key of the service.
    pub service: String,
    /// `None` if the value might be the same as in the last deploy.
    pub fresh: Option<FreshValue>,
    /// Whether the service keeps data or runs once, so that its restart is news even if every deploy causes it.
    pub is_of_database_or_job: bool,
}

/// Whether a service keeps data or runs once. An image with a tag from CI is usually the owner's own, so a mount such as
/// `/var/lib/mysql` counts too.
fn is_database_or_job(service: &Service) -> bool {
    let by_image = recognize_image(text(service.image.as_ref()));
    let by_data = service.volumes.iter().filter_map(|it| keeping(text(it.target.as_ref())));
    let is_database = by_image.into_iter().chain(by_data).any(|it| it.is_stateful());
    is_database
        || service.mode().is(|it| it.ends_with("-job"))
        || service.restart_condition().is(|it| it == "none")
}

impl DeployInputs {
    /// Returns the *release variables* of a stack, once for each service: those whose values come from outside Git,
    /// and restart the service in a release. Placeholders such as `__TAG__` count too. `is_outside` tells whether the
    /// value of a name comes from outside Git.
    ///
    /// With `image: app:${TAG}` and a `TAG` from CI, the specs of both sides are equal, although a real release
    /// restarts the service. So an outside variable counts if it can hold the tag. Elsewhere in the task, it may well
    /// stay the same, as a registry does, and only counts if it is *fresh*: known to differ in each release, like a
    /// commit hash or the time.
    pub fn release_variables(
        &self,
        stack: &Stack,
        sources: &Sources,
        is_outside: impl Fn(&String) -> bool,
    ) -> BTreeSet<ReleaseVariable> {
        let mut found = BTreeSet::new();
        let mut add_if_restarting = |name: &String, service: &str, holds_tag: bool| {
            // Either the script shows that the value is fresh, as in `BUILD=$(date +%s)`, or a CI system defines it so.
            let exported = self.deploy.source.method.fresh_values.get(name).copied();
            let fresh = exported.or_else(|| FreshValue::of_variable(name));
            if is_outside(name) && (holds_tag || fresh.is_some()) {
                found.insert(ReleaseVariable {
                    name: name.clone(),
                    service: service.to_owned(),
                    fresh,
                    is_of_database_or_job: stack
                        .service(service)
                        .is_some_and(|it| is_database_or_job(it)),
                });
            }
        };

        for used in stack.variables.iter().filter(|it| is_outside(&it.name)) {
            // The path of a use is like `services.web.image` or `configs.site.name`.
            let [section, key, setting, ..] = &used.path[..] else { continue };
            // Only a change to the task restarts a service. Swarm applies most of `deploy` without replacing tasks, and
            // ignores `build`, `container_name` and `x-` keys. Of a config, secret, volume or network, only the `name`
            // is counted, which restarts each service that uses the object.
            let is_in_task = match section.as_str() {
                "services" => {
                    !matches!(setting.as_str(), "deploy" | "build" | "container_name")
                        && !setting.starts_with("x-")
                }
                _ => setting == "name",
            };
            if is_in_task {
                let holds_tag = setting == "image" && variable_can_hold_tag(used, sources);
                for service in users(section, key, stack) {
                    add_if_restarting(&used.name, service, holds_tag);
                }
            }
        }
        // Two kinds of use have no `$`: a bare name, as in `environment: [BUILD_ID]`, and a placeholder in the image.
        for service in &stack.services {
            for entry in service.environment.iter().filter(|it| it.from_shell || it.value.is_none())
            {
                add_if_restarting(&entry.name.value, &service.name.value, false);
            }
            let image = service.image.as_ref().and_then(|it| text_at(sources, it.span()));
            for placeholder in &stack.unknown.substitution_markers {
                if let Some((before, after)) = image.and_then(|it| it.rsplit_once(placeholder)) {
                    add_if_restarting(
                        placeholder,
                        &service.name.value,
                        can_hold_tag(before, after),
                    );
                }
            }
        }
        found
    }

    /// Returns the variables that the repository sets, without those of the shell and of untracked env files.
    pub(crate) fn committed_variables(&self) -> Environment {
        let mut deploy = self.loading_deploy().clone();
        deploy.own_source().env_files.retain(|file| {
            let path = full_path(file);
            self.tree().is_tracked(&path) || is_in_index(&path)
        });

        let variables = Environment::default();
        let workspace = Workspace { variables, ..Workspace::of(Arc::clone(&self.disk.0)) };
        let read = variables::of_deploy(&deploy, &self.name, &workspace);
        let Ok((environment, _)) = read else {
            log::debug!(
                "cannot read the committed env files alone, so all variables count as committed"
            );
            return self.environment.clone();
        };
        environment
    }

    /// Returns the variables that services take over by their bare names, as in `environment: [LEVEL]`.
    pub(crate) fn passed_variables(&self, stack: &Stack) -> Vec<VariableUse> {
        let entries = stack.services.iter().flat_map(|it| &it.environment);
        let passed = entries.filter_map(|entry| {
            let value = entry.value.as_ref()?;
            let span = entry.name.span();
            // Loading has filled in such an entry, so it has the value of the variable although its text lacks that
            // value, unlike `LEVEL=info`. The name is removed from the text first, because the value can occur in it by
            // chance.
            let is_passed = self.environment.get(&entry.name.value) == Some(&value.value)
                && !text_at(&self.sources, value.span())?
                    .replacen(&entry.name.value, "", 1)
                    .contains(&value.value);
            is_passed.then(|| VariableUse {
                name: entry.name.value.clone(),
                place: entry.name.place,
                span,
                is_set: true,
                is_required: false,
                has_default: false,
                path: Vec::new(),
            })
        });
        passed.collect()
    }

    /// Returns the names of the variables and placeholders that a stack uses, and whose values come from outside
    /// Git: from the user's shell, or from the script or pipeline that deploys.
    pub fn outside_values(&self, stack: &Stack) -> BTreeSet<String> {
        let shell = variables::of_process();
        // The deploy is known to set the variable, but we have no value, as with `export TAG=$(git describe)`.
        let is_set_by_deploy = |name: &String| {
            self.deploy.source.deploy_time_variables.names.contains(name)
                && !self.environment.contains_key(name)
        };
        let is_set_outside = |name: &&String| shell.contains_key(*name) || is_set_by_deploy(name);

        // A stack uses a variable as `${LEVEL}`, or by its bare name, as in `environment: [LEVEL]`. Loading has
        // already filled in the bare entries whose variable has a value here.
        let filled_bare_entries = self.passed_variables(stack);
        let entries = stack.services.iter().flat_map(|service| &service.environment);
        let unfilled_bare_entries = entries.filter(|entry| entry.value.is_none());
        let bare_names = filled_bare_entries
            .iter()
            .map(|variable| &variable.name)
            .chain(unfilled_bare_entries.map(|entry| &entry.name.value));
        let interpolated_names = stack.variables.iter().map(|variable| &variable.name);
        let set_outside = interpolated_names.chain(bare_names).filter(is_set_outside);

        // Any other value that only the deploy knows is from outside too, as is a placeholder such as `__TAG__`.
        let unknown_names = stack.unknown_uses().map(|variable| &variable.name);
        let placeholders = stack.unknown.shown_marks();
        set_outside
            .chain(unknown_names)
            .chain(&placeholders)
            .filter(|name| !MACHINE_VARIABLES.contains(&name.as_str()))
            .cloned()
            .collect()
    }

    /// Returns those of the [`Self::outside_values`] that a comparison takes to be unchanged, for lack of an earlier value.
    pub fn assumed_values(&self, stack: &Stack) -> BTreeSet<String> {
        let mut names = self.outside_values(stack);
        names.retain(|it| !self.deploy.options.earlier_values.contains_key(it));
        names
    }

    /// Whether the `stack` uses a variable, by itself or through a line of an env file such as `URL=https://$HOST`.
    pub fn uses_variable(&self, name: &str, stack: &Stack, workspace: &Workspace) -> bool {
        let entries = stack.services.iter().flat_map(|it| &it.environment);
        let bare =
            entries.filter(|it| it.from_shell || it.value.is_none()).map(|it| &it.name.value);
        let used: BTreeSet<_> = stack.variables.iter().map(|it| &it.name).chain(bare).collect();

        // To find an indirect use, read the env files again with another value for the variable, and see whether a
        // value that the stack uses changes. Appending `0` is just a way to get a different value.
        let changes_used_value = || {
            let mut deploy = self.deploy.without_nodes();
            let other_value = format!("{}0", self.environment.get(name).map_or("", String::as_str));
            deploy.own_source().shell_values.insert(name.to_owned(), other_value);
            deploy.read_from(workspace).is_ok_and(|other| {
                used.iter().any(|it| other.environment.get(*it) != self.environment.get(*it))
            })
        };
        used.iter().any(|it| *it == name)
            || (self.deploy.all_env_files().next().is_some() && changes_used_value())
    }

    /// Returns the keys of the services that take a variable from the shell, from `--env-file` or from the deploy.
    pub fn services_with_outside_values<'a>(&self, stack: &'a Stack) -> BTreeSet<&'a str> {
        let given = self.outside_values(stack);
        // A file from `--env-file` need not be in Git. Its values are those that differ from the committed ones.
        let committed =
            (!self.deploy.source.env_files.is_empty()).then(|| self.committed_variables());
        let is_outside = |name: &String| {
            given.contains(name)
                || committed.as_ref().is_some_and(|it| it.get(name) != self.environment.get(name))
        };

        let mut keys = BTreeSet::new();
        for service in &stack.services {
            // A bare name, as in `environment: [LEVEL]`, uses a variable without a `$`.
            let mut bare =
                service.environment.iter().filter(|it| it.from_shell || it.value.is_none());
            if bare.any(|it| is_outside(&it.name.value)) {
                keys.insert(service.name.value.as_str());
            }
        }
        for used in stack.variables.iter().filter(|it| is_outside(&it.name)) {
            // The path is like `services.web.image` or `configs.site.name`. The latter affects each user of `site`.
            let [section, key, ..] = &used.path[..] else { continue };
            keys.extend(users(section, key, stack));
        }
        keys
    }
}

/// Whether a variable in an image can hold its tag or digest. It can if its position is not known.
fn variable_can_hold_tag(used: &VariableUse, sources: &Sources) -> bool {
    let image = used.place.span;
    let text =
        |start, end| text_at(sources, Span::new(image.source, start, end)).unwrap_or_default();
    !image.contains(used.span)
        || can_hold_tag(text(image.start(), used.span.start()), text(used.span.end(), image.end()))
}

/// Whether the unknown part of an image between these two texts can hold its tag or digest. That is so in `api:${TAG}`
/// and `${IMAGE}`, but not in `${REGISTRY}/api`, `${PREFIX}api` or `${NAME}:2.0`.
fn can_hold_tag(before: &str, after: &str) -> bool {
    let [before, after] = [before, after].map(outside_braces);
    let follows_name = before.rsplit('/').next().is_some_and(|it| it.contains([':', '@']));
    let ends_name = !after.contains([':', '@']) && !after.starts_with(char::is_alphanumeric);
    !after.contains('/') && (follows_name || ends_name)
}

/// Removes the insides of expressions, because the colon in `${TAG:-1}` is no part of the image.
fn outside_braces(text: &str) -> String {
    let mut depth = 0_usize;
    let mut outside = String::new();
    for character in text.chars() {
        match character {
            '{' => depth += 1,
            '}' => depth = depth.saturating_sub(1),
            _ if depth == 0 => outside.push(character),
            _ => {}
        }
    }
    outside
}

/// Returns the keys of the services that depend on an entry of a top-level section.
fn users<'a>(section: &str, key: &str, stack: &'a Stack) -> Vec<&'a str> {
    let is_key = |source: &Option<Text>| source.as_ref().is_some_and(|it| it.value == key);
    let services = stack.services.iter().filter(|service| match section {
        "services" => service.name.value == key,
        "configs" => service.configs.iter().any(|it| is_key(&it.source)),
        "secrets" => service.secrets.iter().any(|it| is_key(&it.source)),
        "volumes" => service.volumes.iter().any(|it| is_key(&it.source)),
        "networks" => service.is_on_network(key),
        _ => false,
    });
    services.map(|it| it.name.value.as_str()).collect()
}

/// Returns the text at `span`, unless that is in none of the `sources`.
pub fn text_at(sources: &Sources, span: Span) -> Option<&str> {
    let (_, source) = sources.all().find(|(id, _)| *id == span.source)?;
    source.text.get(span.range())
}
