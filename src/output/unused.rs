//! The output of `unused`: the commands that remove unused objects, as text or JSON. The JSON types
//! and their comments generate `schemas/unused.schema.json`.

use std::collections::{BTreeMap, BTreeSet};
use std::io;

use serde::Serialize;
use termcolor::WriteColor;

use crate::output::plan::TerminalPage;
#[cfg(test)]
use crate::output::schema;
use swarm_plan_core::plural::format_count;
use swarm_plan_core::stack::Object;
use swarm_plan_core::unused::{MIN_AGE, ObjectUsers, SpareReason, Unused};
use swarm_plan_lint::analysis::outcome::DeployStatus;
use swarm_plan_lint::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use swarm_plan_lint::masking::escape::write_json;
use swarm_plan_lint::rules::advice::SuggestedAction;

use crate::output::status_symbols::StatusSymbol;
use crate::review::text::{join_abbreviated, join_abbreviated_with_or, join_with_and};

/// The unused objects of a swarm, with the context that the output needs.
#[derive(Clone, Copy, Debug)]
pub(crate) struct UnusedReport<'a> {
    /// The address of the Engine.
    pub source: &'a str,
    pub unused: &'a [Unused],
    /// The lists that could not be read, such as `secrets`.
    pub unknown: &'a [&'static str],
    /// The names of the nodes. Empty if they are unknown.
    pub nodes: &'a [String],
    /// The number of stacks in the repository.
    pub stacks: usize,
}

/// The kinds of objects, in the order of their `rm` commands.
const KINDS: [Object; 3] = [Object::Config, Object::Secret, Object::Network];

/// The command that lists the unused volumes of one node.
const VOLUMES: &str = "docker volume ls --filter dangling=true";

const SCHEMA: &str = "swarm-plan/unused/1";

/// The configs, secrets and networks that nothing needs. New versions only add fields.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Document<'a> {
    #[cfg_attr(test, schemars(extend("const" = SCHEMA)))]
    schema: &'static str,
    /// The version of swarm-plan.
    version: &'static str,
    /// The address of the Docker Engine, such as `unix:///var/run/docker.sock`.
    source: &'a str,
    /// The number of stacks in the repository. Objects that their files declare are not unused.
    stacks: usize,
    unused: Vec<Entry<'a>>,
    /// The commands that remove everything in `unused` that is not `spared`, in order.
    commands: Vec<String>,
    /// The lists that the manager, or a proxy in front of it, does not show.
    #[cfg_attr(test, schemars(extend("items" = { "type": "string", "enum": KINDS.map(list) })))]
    unknown: &'a [&'static str],
    volumes: Volumes<'a>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Entry<'a> {
    #[cfg_attr(test, schemars(extend("enum" = KINDS.map(Object::word))))]
    object: &'static str,
    id: &'a str,
    name: &'a str,
    /// The stack that created it, or null.
    stack: Option<&'a str>,
    /// Why no command removes it, such as `it is younger than 24 hours`. Absent if a command does.
    #[serde(skip_serializing_if = "Option::is_none")]
    spared: Option<String>,
}

/// Each node has its own volumes: the command lists the unused ones of one node.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Volumes<'a> {
    nodes: &'a [String],
    command: &'static str,
}

impl UnusedReport<'_> {
    /// Keeps the objects whose removal costs nothing.
    pub(crate) fn keep_harmless(objects: &mut Vec<Unused>, users: &ObjectUsers) {
        objects.retain(|it| SuggestedAction::RemoveObject(it, users).losses().is_empty());
    }

    /// Returns a clause about the objects that only the revert of a failing service might need, if there are any.
    pub(crate) fn kept_for_reverts(objects: &[Unused], users: &ObjectUsers) -> Option<String> {
        let mut services = BTreeSet::new();
        let mut kept = Vec::new();
        for object in objects {
            let failing = users.reverts_that_may_need(object);
            if !failing.is_empty() {
                kept.push(object);
                services.extend(failing);
            }
        }
        if kept.is_empty() {
            return None;
        }

        let (verb, pronoun) = if kept.len() == 1 { ("is", "it") } else { ("are", "them") };
        let are_failing = if services.len() == 1 { "is failing" } else { "are failing" };
        Some(format!(
            "{} {verb} not listed, because {} {are_failing} and a revert might need {pronoun}",
            count_by_kind(&kept),
            join_abbreviated(&Vec::from_iter(services))
        ))
    }

    /// Writes the report of `unused` as JSON: the objects that nothing uses, and the commands that remove them from
    /// `swarm`.
    pub(crate) fn json_for(
        &self,
        swarm: &SwarmSelection,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let unused = self.unused.iter().map(|it| Entry {
            object: it.object.word(),
            id: &it.id,
            name: &it.name,
            stack: it.stack.as_deref(),
            // The reason why no command removes it, worded for a single object.
            spared: it.spared.as_ref().map(|reason| explain(reason, 1)),
        });
        let document = Document {
            schema: SCHEMA,
            version: env!("CARGO_PKG_VERSION"),
            source: self.source,
            stacks: self.stacks,
            unused: unused.collect(),
            commands: self.commands(swarm),
            unknown: self.unknown,
            volumes: Volumes { nodes: self.nodes, command: VOLUMES },
        };

        write_json(out, &document)?;
        writeln!(out)
    }

    /// Writes the report of `unused` for a terminal: how many configs, secrets and networks nothing uses, the commands
    /// that remove them from `swarm`, and how to find unused volumes.
    ///
    /// `kept` is the clause from [`Self::kept_for_reverts`], about objects that are not listed because the revert of a
    /// failing service might need them.
    pub(crate) fn human_for(
        &self,
        swarm: &SwarmSelection,
        kept: Option<&str>,
        width: usize,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let page = &mut TerminalPage::new(out, width);
        let status =
            StatusSymbol::from(DeployStatus::of_survey(!self.unused.is_empty() || kept.is_some()));
        if self.unused.is_empty() {
            if let Some(kept) = kept {
                page.verdict(status, kept)?;
            } else {
                // Claim nothing about a kind of object whose list the manager did not show.
                let seen: Vec<_> =
                    KINDS.into_iter().map(list).filter(|it| !self.unknown.contains(it)).collect();
                page.verdict(status, &format!("no unused {}", join_abbreviated_with_or(&seen)))?;
            }
        } else {
            let counts = count_by_kind(&Vec::from_iter(self.unused));
            let verb = if self.unused.len() == 1 { "is" } else { "are" };
            page.verdict(status, &format!("{counts} {verb} unused"))?;
            kept.iter().try_for_each(|it| page.line(2, &format!("Another {it}.")))?;
            self.write_removal(swarm, page)?;
        }

        page.blank()?;
        if self.stacks == 0 {
            page.line(0, "No stack file was found here, so objects that a future deploy needs might be listed \
             as unused.")?;
        }

        let nodes = if self.nodes.is_empty() {
            "each node".to_owned()
        } else {
            join_abbreviated(self.nodes)
        };
        page.line(
            0,
            &format!("Each node has its own volumes. To list the unused ones, run on {nodes}:"),
        )?;
        page.command(2, VOLUMES)?;
        page.line(0, "An unused volume might still hold the data of a service that moved to a different node.")
    }

    /// Writes which objects are spared and why, and then the commands that remove the others.
    fn write_removal(&self, swarm: &SwarmSelection, page: &mut TerminalPage) -> io::Result<()> {
        let mut spared: BTreeMap<&SpareReason, Vec<String>> = BTreeMap::new();
        for object in self.unused {
            if let Some(reason) = &object.spared {
                let name = format!("{} {}", object.object.word(), object.name);
                spared.entry(reason).or_default().push(name);
            }
        }
        for (reason, names) in &spared {
            let why = explain(reason, names.len());
            page.line(2, &format!("Keep {}, because {why}.", join_abbreviated(names)))?;
        }

        let commands = self.commands(swarm);
        if commands.is_empty() {
            return Ok(());
        }
        let subject = if spared.is_empty() { "everything that is unused" } else { "the rest" };
        page.blank()?;
        page.line(0, &format!("To remove {subject}:"))?;
        commands.iter().try_for_each(|it| page.command(2, it))
    }

    /// Returns the objects of one kind that a command removes.
    fn of(&self, kind: Object) -> impl Iterator<Item = &Unused> {
        self.unused.iter().filter(move |it| it.object == kind && it.spared.is_none())
    }

    /// Returns an `rm` command for each kind. The objects do not depend on each other, so any order
    /// works.
    fn commands(&self, swarm: &SwarmSelection) -> Vec<String> {
        let command = |kind: &Object| {
            self.of(*kind).next()?;
            let names = self.of(*kind).map(|it| if it.is_ambiguous { &it.id } else { &it.name });
            let removal = match kind {
                Object::Config => SuggestedCommand::docker(swarm, "config rm"),
                Object::Secret => SuggestedCommand::docker(swarm, "secret rm"),
                Object::Network => SuggestedCommand::docker(swarm, "network rm"),
                Object::Volume => return None,
            };
            Some(removal.arguments(names).into())
        };
        KINDS.iter().filter_map(command).collect()
    }
}

/// Returns the clause that says why this `count` of objects is spared.
fn explain(reason: &SpareReason, count: usize) -> String {
    const SECONDS_PER_HOUR: u64 = 3600;

    let (subject, object) = if count == 1 { ("it is", "it") } else { ("they are", "them") };
    match reason {
        SpareReason::New => {
            format!("{subject} younger than {} hours", MIN_AGE.as_secs() / SECONDS_PER_HOUR)
        }
        SpareReason::RestoreLock => {
            format!("{subject} holding back a release until a database is restored")
        }
        SpareReason::Branch(name) => format!("the branch {name} adds {object} to a stack file"),
    }
}

/// Counts objects, as in `2 configs and 1 secret`.
fn count_by_kind(objects: &[&Unused]) -> String {
    let numbers = KINDS.map(|kind| (objects.iter().filter(|it| it.object == kind).count(), kind));
    let present = numbers.into_iter().filter(|(number, _)| *number > 0);
    join_with_and(
        &present.map(|(number, kind)| format_count(number, kind.word())).collect::<Vec<_>>(),
    )
}

/// Returns the name of the API's list for a kind of object.
fn list(kind: Object) -> &'static str {
    match kind {
        Object::Config => "configs",
        Object::Secret => "secrets",
        _ => "networks",
    }
}

#[test]
fn the_published_schema_is_current() {
    schema::assert_output::<Document>("unused", "swarm-plan unused --format json");
}
