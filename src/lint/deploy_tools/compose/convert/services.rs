//! Chooses the services, and translates their images, limits, restarts and dependencies.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::source::Span;
use swarm_plan_core::swarm::lifetime::one_shot_word;
use swarm_plan_core::value::keyword::ServiceMode;
use swarm_plan_core::value::shlex;
use swarm_plan_core::yaml::{Entry, Node};

use crate::deploy_tools::compose::convert::converter::{ComposeConverter, ConversionTopic};
use crate::deploy_tools::compose::convert::steps::SetupStep;
use crate::deploy_tools::compose::convert::{ConversionNoteKind, InvalidProject, nodes};
use crate::deploy_tools::tree;

/// The keys of a service whose values mean the same at another path.
pub(crate) const MOVED_KEYS: &[(&str, &[&str])] = &[
    ("mem_limit", &["deploy", "resources", "limits", "memory"]),
    ("cpus", &["deploy", "resources", "limits", "cpus"]),
    ("pids_limit", &["deploy", "resources", "limits", "pids"]),
    ("mem_reservation", &["deploy", "resources", "reservations", "memory"]),
    ("scale", &["deploy", "replicas"]),
];

/// The period of `cpu_quota` unless `cpu_period` is set, in microseconds.
pub(crate) const CPU_PERIOD: f64 = 100_000.0;

const PROFILE: ConversionTopic = (
    "Swarm has no profiles, so the services of inactive ones are left out",
    "do without them, or convert again with `--profile NAME`",
);

const PROVIDER: ConversionTopic =
    ("Swarm has no providers, so the service is left out", "run it as an ordinary service");

const BUILD: ConversionTopic = (
    "Swarm does not build or load images",
    "push the image to a registry that all nodes can reach, and name it in `image`",
);

const ORDER: ConversionTopic = (
    "Swarm starts all services at once, so none waits for its `depends_on`",
    "make sure that the service retries or exits on a failure, or wait in its entrypoint",
);

/// A service that is named in `depends_on`.
struct Dependency {
    name: String,
    span: Span,
}

/// Starts services until all others wait. Returns the place of a dependency that is never met.
fn find_cycle(mut waiting: BTreeMap<&str, Vec<Dependency>>) -> Option<Span> {
    loop {
        let is_unmet = |dependency: &Dependency| waiting.contains_key(dependency.name.as_str());
        let ready = waiting.iter().filter(|(_, needed)| !needed.iter().any(is_unmet));
        let ready: Vec<&str> = ready.map(|(name, _)| *name).collect();
        if ready.is_empty() {
            return waiting.values().flatten().find(|it| is_unmet(it)).map(|it| it.span);
        }

        for name in ready {
            waiting.remove(name);
        }
    }
}

impl ComposeConverter<'_, '_> {
    /// Removes from the Compose tree `root` the services that the stack will not have: those of inactive profiles, and
    /// those with a `provider`. Also removes the objects that only they use.
    ///
    /// Returns the names of the removed services. Fails if no service remains.
    pub(super) fn choose_services(
        &mut self,
        root: &mut Node,
    ) -> Result<Vec<String>, InvalidProject> {
        // An error about the whole project points at the start of the file.
        let start = root.span().part(0, 0);
        let mut services = tree::get_mut(root, &["services"]).map_or_default(std::mem::take);

        let mut left_out = self.remove_inactive(&mut services)?;
        self.check_dependencies(&services)?;

        // A `provider` is a plugin of Compose that supplies the service instead of a container. Swarm has none.
        tree::retain(&mut services, |service| {
            let Some(entry) = tree::remove(&mut service.node, "provider") else { return true };
            self.enter(&["services", &service.key.text]);
            self.note_decision_needed("provider", nodes::extent(&entry), "", PROVIDER);
            left_out.push(service.clone());
            false
        });
        if tree::entries(&services).is_empty() {
            let advice =
                if left_out.is_empty() { "" } else { "; choose some with `--profile NAME`" };
            return Err(InvalidProject::at(
                start,
                format!("the project has no service to deploy{advice}"),
            ));
        }

        self.remove_orphans(root, &services, &left_out);
        nodes::set(root, &["services"], services);
        Ok(left_out.into_iter().map(|it| it.key.text).collect())
    }

    /// Removes and returns the services of inactive profiles. Fails if a requested profile is unknown.
    ///
    /// Swarm has no profiles, so the choice is made now, and the `profiles` key is removed from every service. As in
    /// Compose, `--profile` takes precedence over `COMPOSE_PROFILES`, and `*` activates all profiles.
    fn remove_inactive(&mut self, services: &mut Node) -> Result<Vec<Entry>, InvalidProject> {
        let mut active = self.request.profiles.to_vec();
        if active.is_empty() {
            active = self
                .expand("${COMPOSE_PROFILES}")
                .split(',')
                .map(|it| it.trim().to_owned())
                .collect();
        }

        let mut left_out = Vec::new();
        let mut declared_profiles = BTreeSet::from(["*".to_owned()]);
        tree::retain(services, |service| {
            self.enter(&["services", &service.key.text]);
            let Some(entry) = tree::remove(&mut service.node, "profiles") else { return true };
            let profiles: Vec<_> =
                tree::items(Some(&entry.node)).iter().map(|it| self.value(Some(it))).collect();

            let is_active =
                profiles.is_empty() || active.iter().any(|it| it == "*" || profiles.contains(it));
            if is_active {
                self.note_translation("profiles", entry.key.span, "the profile is active");
            } else {
                self.note(
                    ConversionNoteKind::Remark,
                    "profiles",
                    service.key.span,
                    &profiles.join(", "),
                    PROFILE,
                );
                left_out.push(service.clone());
            }
            declared_profiles.extend(profiles);
            is_active
        });

        if let Some(unknown) =
            self.request.profiles.iter().find(|it| !declared_profiles.contains(*it))
        {
            let message = format!("no service has the profile `{unknown}`");
            return Err(InvalidProject { span: None, message });
        }
        Ok(left_out)
    }

    /// Fails where Compose would refuse a `depends_on`: if it names a missing service without `required: false`, or if
    /// services wait for each other.
    fn check_dependencies(&self, services: &Node) -> Result<(), InvalidProject> {
        let mut waiting = BTreeMap::new();
        for service in tree::entries(services) {
            let dependencies = service.node.get("depends_on");
            let mut needed = Vec::new();
            for (written, span) in nodes::names(dependencies) {
                let name = self.expand(written);
                let required = dependencies.and_then(|it| nodes::get(it, &[written, "required"]));
                if services.get(&name).is_some() {
                    needed.push(Dependency { name, span });
                } else if self.value(required) != "false" {
                    let message =
                        format!("`{written}` is not a service, or its profile is not active");
                    return Err(InvalidProject::at(span, message));
                }
            }
            waiting.insert(service.key.text.as_str(), needed);
        }

        match find_cycle(waiting) {
            Some(span) => Err(InvalidProject::at(span, "`depends_on` has a cycle")),
            None => Ok(()),
        }
    }

    /// Returns the places of the names of the services whose end another one awaits.
    pub(super) fn awaited(&self, services: &Node) -> Vec<Span> {
        let all = tree::entries(services).iter().filter_map(|it| it.node.get("depends_on"));
        all.flat_map(tree::entries)
            .filter(|it| self.value(it.node.get("condition")) == "service_completed_successfully")
            .filter_map(|it| Some(services.as_map()?.entry(&it.key.text)?.key.span))
            .collect()
    }

    /// Makes sure that a Compose service has an `image`, and removes `build` and `pull_policy`, because a swarm only
    /// pulls images. The user is told which images must be built and pushed.
    ///
    /// A built service without `image` gets `PROJECT-SERVICE`, as in Compose. Fails if it has neither key.
    pub(super) fn image(&mut self, entry: &mut Entry) -> Result<(), InvalidProject> {
        let service = &mut entry.node;
        let build = tree::remove(service, "build").filter(|it| !it.node.is_null());
        if service.get("image").is_none_or(nodes::is_blank) {
            let build = build.as_ref().ok_or_else(|| {
                InvalidProject::at(
                    entry.key.span,
                    format!("`{}` has neither `image` nor `build`", entry.key.text),
                )
            })?;
            let name = format!("{}-{}", self.name, entry.key.text).to_lowercase();
            nodes::set(service, &["image"], nodes::text(name, build.key.span));
        }

        if let Some(build) = &build {
            self.note_decision_needed("build", nodes::extent(build), "", BUILD);
            self.steps.insert(SetupStep::Build);
        }

        if let Some(policy) = tree::remove(service, "pull_policy") {
            // These policies expect an image that exists only on this machine.
            if build.is_none() && matches!(&*self.value(Some(&policy.node)), "never" | "build") {
                self.note_decision_needed("pull_policy", nodes::extent(&policy), "", BUILD);
            } else {
                let message = "`pull_policy` is removed, because a deploy resolves the tag";
                self.note_translation("pull_policy", policy.key.span, message);
            }
        }
        Ok(())
    }

    /// Moves keys such as `mem_limit`, `cpus` and `scale` to their counterparts under `deploy`, where Swarm reads them.
    /// A value that is already set there wins.
    pub(super) fn limits(&mut self, service: &mut Node) {
        for (key, path) in MOVED_KEYS {
            let Some(entry) = tree::remove(service, key) else { continue };
            self.note_translation(
                key,
                entry.key.span,
                &format!("`{key}` becomes `{}`", path.join(".")),
            );
            if nodes::get(service, path).is_none() {
                nodes::set(service, path, entry.node);
            }
        }

        self.cpu_quota(service);
    }

    /// Turns `cpu_quota` and `cpu_period` into a limit of CPUs, which is their ratio.
    fn cpu_quota(&mut self, service: &mut Node) {
        let period = tree::remove(service, "cpu_period");
        let Some(quota) = tree::remove(service, "cpu_quota") else { return };
        // 0 and -1 mean that the key is unset. `fixed` tells the user if a variable is replaced by its value.
        let mut number = |entry: &Entry| {
            self.fixed(&entry.key.text, &entry.node).parse().ok().filter(|it: &f64| *it > 0.0)
        };
        let period = period.as_ref().and_then(&mut number).unwrap_or(CPU_PERIOD);

        let path = ["deploy", "resources", "limits", "cpus"];
        // A limit that is already set wins.
        if let Some(share) = number(&quota)
            && nodes::get(service, &path).is_none()
        {
            // Docker refuses a value that is no whole number of billionths of a CPU, so round it to six decimals.
            let cpus = (share / period * 1e6).round() / 1e6;
            nodes::set(service, &path, nodes::text(cpus.to_string(), quota.key.span));
        }
        self.note_translation(
            "cpu_quota",
            quota.key.span,
            "`cpu_quota` becomes `deploy.resources.limits.cpus`",
        );
    }

    /// Translates `restart` into `deploy.restart_policy.condition` for a service that must be able to end.
    ///
    /// By default, Swarm restarts a task even after it succeeds, and `restart: "no"` doesn't change that. A migration
    /// would therefore run again and again. A service `is_awaited` if another one waits for it with
    /// `service_completed_successfully`. An early return leaves the service as it is.
    pub(super) fn restart(&mut self, service: &mut Node, is_awaited: bool) {
        let path = ["deploy", "restart_policy", "condition"];
        let restart = self.value(service.get("restart"));
        let written_condition = self.value(nodes::get(service, &path));
        let is_job =
            ServiceMode::looks_like_job(&self.value(nodes::get(service, &["deploy", "mode"])));
        // A job already ends, and a `condition` that the user wrote stays. The exception is `any` on an awaited
        // service, which would keep it from completing.
        let would_never_end = is_awaited && written_condition == "any";
        let keeps_written_condition = !written_condition.is_empty() && !would_never_end;
        if is_job || keeps_written_condition {
            return;
        }

        // `restart` can have a count, as in `on-failure:3`, and is empty if the key is missing.
        let condition = match restart.split(':').next() {
            // Swarm ignores `depends_on`, so the first attempt may fail because a dependency is not ready.
            Some("no") if !nodes::names(service.get("depends_on")).is_empty() => "on-failure",
            Some("no") => "none",
            // Docker understands `restart: on-failure` by itself, but only if there is no `restart_policy`. With one,
            // the condition has to be written into it.
            Some("on-failure") if nodes::get(service, &["deploy", "restart_policy"]).is_none() => {
                return;
            }
            Some("on-failure") => "on-failure",
            // An awaited service must be able to complete, even with `restart: always`.
            _ if is_awaited => "on-failure",
            // Without `restart`, a service keeps Swarm's default, unless it is in `jobs`. Those are the services whose
            // command ends, as the rules found when they checked the first attempt at the conversion.
            Some("") if self.jobs.contains(self.owner()) => "on-failure",
            _ => return,
        };

        let mut span = service.span().part(0, 0);
        if let Some(entry) = tree::remove(service, "restart") {
            self.fixed("restart", &entry.node);
            span = entry.key.span;
        }
        nodes::set(service, &path, nodes::text(condition, span));
        let message = format!("the service gets `condition: {condition}`, so that it can end");
        self.note_translation("restart", span, &message);
    }

    /// Sets `mode: replicated-job` on a service that is meant to end, such as a migration, so that each deploy runs it
    /// once.
    ///
    /// That applies if its command looks like a one-off task, or if it `is_awaited`: another service waits for it with
    /// `service_completed_successfully`.
    pub(super) fn one_shot(&mut self, service: &mut Node, is_awaited: bool) {
        let words = |key: &&str| match service.get(key).and_then(Node::as_list) {
            Some(items) => items.iter().map(|it| self.value(Some(it))).collect(),
            None => shlex::words(&self.value(service.get(key))).unwrap_or_default(),
        };
        let words: Vec<String> = ["entrypoint", "command"].iter().flat_map(words).collect();
        let words: Vec<&str> = words.iter().map(String::as_str).collect();

        // A `mode` that the user wrote stays, and Swarm refuses a job with an `update_config`.
        let can_become_job = ["mode", "update_config"]
            .iter()
            .all(|it| nodes::get(service, &["deploy", it]).is_none());
        if can_become_job && (is_awaited || one_shot_word(&words).is_some()) {
            let span = service.span().part(0, 0);
            nodes::set(
                service,
                &["deploy", "mode"],
                nodes::text(ServiceMode::ReplicatedJob.as_str(), span),
            );
            self.note_translation(
                "mode",
                span,
                "the service becomes a job, which each deploy runs once",
            );
        }
    }

    /// Removes `depends_on`, and tells the user that Swarm starts all services at once.
    pub(super) fn start_order(&mut self, service: &mut Node) {
        let Some(entry) = tree::remove(service, "depends_on") else { return };
        let names: Vec<_> =
            nodes::names(Some(&entry.node)).into_iter().map(|(name, _)| name).collect();
        if names.is_empty() {
            self.note_translation("depends_on", entry.key.span, "an empty `depends_on` is removed");
        } else {
            // A condition such as `service_healthy` shows that the service relies on the order, which the user must
            // then review. A plain dependency only gets a remark.
            let waits = |it: &Entry| {
                !matches!(&*self.value(it.node.get("condition")), "" | "service_started")
            };
            let kind = if tree::entries(&entry.node).iter().any(waits) {
                ConversionNoteKind::Decision
            } else {
                ConversionNoteKind::Remark
            };
            self.note(kind, "depends_on", nodes::extent(&entry), &names.join(", "), ORDER);
        }
    }
}
