//! The JSON of `diff` for several stacks. These types and their comments generate `schemas/diffs.schema.json`.

use std::io;

use serde::Serialize;
use serde_json::Value;
use termcolor::WriteColor;

use crate::analysis::not_checked::NotChecked;
use crate::masking::escape::write_json;
use crate::output::About;
use crate::output::changes::document::UndeclaredStackJson;
use crate::output::changes::overview::Overview;
use crate::output::changes::overview::stack::StackChangeState;
use crate::output::finding_json::StatusFindingJson;
#[cfg(test)]
use crate::output::schema;

const SCHEMA: &str = "swarm-plan/diffs/1";

/// The changes that deploys would make to all stacks of a repository. New versions only add fields.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Document<'a> {
    #[cfg_attr(test, schemars(extend("const" = SCHEMA)))]
    schema: &'static str,
    /// The version of swarm-plan.
    version: &'static str,
    stacks: Vec<Entry<'a>>,
    #[cfg_attr(test, schemars(transform = schema::may_be_absent))]
    not_checked: NotChecked,
    /// The findings that belong to none of today's stacks: about a script, a template or a removed stack.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    findings: Vec<StatusFindingJson>,
    /// Stacks that run and that no file of the repository has. Only if `diff --live` compares the
    /// whole swarm.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    undeclared: Vec<UndeclaredStackJson<'a>>,
    /// Services that belong to no stack, such as those from `docker service create`. Only if
    /// `diff --live` compares the whole swarm.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    standalone_services: Vec<&'a str>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Entry<'a> {
    #[serde(flatten)]
    about: &'a About,
    /// The name, and what tells it from other stacks of that name, such as `shop (production)`.
    #[cfg_attr(test, schemars(transform = schema::may_be_absent))]
    label: &'a str,
    /// `gone`: no file deploys it any more, but it still runs; `fails`: the deploy does not finish,
    /// or some tasks cannot run; `refused`: Docker refuses the file.
    state: StackChangeState,
    /// The services that still run, of a stack that is not in the repository any more.
    left: Vec<OrphanedService<'a>>,
    /// The changes, with the schema `diff`; null if there is nothing to compare.
    #[cfg_attr(test, schemars(extend("type" = ["object", "null"])))]
    diff: Value,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct OrphanedService<'a> {
    #[cfg_attr(test, schemars(extend("const" = "service")))]
    object: &'static str,
    name: &'a str,
    #[cfg_attr(test, schemars(extend("const" = "left")))]
    outcome: &'static str,
}

impl Overview<'_> {
    /// Writes the JSON output. `undeclared` lists the running stacks that have no file, each with
    /// its services.
    pub fn json_of_swarm(
        &self,
        undeclared: &[(String, Vec<String>)],
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        self.json_with_standalone(undeclared, &[], out)
    }

    /// Like [`Self::json_of_swarm`], and also lists the services that belong to no stack.
    pub(crate) fn json_with_standalone(
        &self,
        undeclared: &[(String, Vec<String>)],
        standalone: &[String],
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let entries = self.stacks.iter().map(|stack| Entry {
            about: &stack.about,
            label: stack.label(),
            state: stack.state,
            left: (stack.left.iter())
                .map(|name| OrphanedService { object: "service", name, outcome: "left" })
                .collect(),
            diff: serde_json::from_slice(&stack.report).unwrap_or_default(),
        });

        let loose = self.stacks.iter().flat_map(|it| &it.loose).flat_map(|it| &it.problems);
        let document = Document {
            schema: SCHEMA,
            version: env!("CARGO_PKG_VERSION"),
            stacks: entries.collect(),
            not_checked: self
                .stacks
                .iter()
                .flat_map(|it| [&it.gaps.all, &it.loose_gaps.all])
                .collect(),
            findings: loose
                .flat_map(|it| &it.finding)
                .filter(|it| !it.is_doubt())
                .map(StatusFindingJson::from)
                .collect(),
            undeclared: UndeclaredStackJson::all(undeclared),
            standalone_services: standalone.iter().map(String::as_str).collect(),
        };

        write_json(out, &document)?;
        writeln!(out)
    }
}

#[test]
fn the_published_schema_is_current() {
    schema::assert_output::<Document>(
        "diffs",
        "swarm-plan diff --format json, over several stacks",
    );
}
