//! The JSON of `diff` for several stacks. These types and their comments generate `schemas/diffs.schema.json`.

use std::io;

use serde::Serialize;
use serde_json::Value;
use swarm_plan_lint::analysis::gaps::Gaps;
use swarm_plan_lint::analysis::verdict::{FailureReason, Objection};
use swarm_plan_lint::masking::escape::write_json;
use termcolor::WriteColor;

use crate::output::diff::document::UndeclaredStackJson;
use crate::output::diff::report::{ComparedChange, ComparedStack, StackState};
use crate::output::finding_json::StatusFindingJson;
#[cfg(test)]
use crate::output::schema;
use crate::output::status_symbols::verdict_word;
use crate::review::about::StackDescription;

const SCHEMA: &str = "swarm-plan/diffs/1";

/// The document that a comparison is written as.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum JsonShape {
    /// The schema `diff`, for a stack that the user has named.
    OneStack,
    /// The schema `diffs`.
    #[default]
    Several,
}

/// The parts of a swarm that no stack file declares.
#[derive(Default)]
pub(crate) struct UndeclaredObjects {
    /// The name and the services of each stack without a file.
    pub stacks: Vec<(String, Vec<String>)>,
    /// The services that belong to no stack.
    pub services: Vec<String>,
}

/// A node, a stack or a service of a swarm that needs attention.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct SwarmTrouble {
    pub name: String,
    /// What is wrong with it, in the words that follow its name in the text.
    pub message: String,
}

/// Why the command exits with 1.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct FailureJson {
    /// `deploy`: a deploy would not succeed; `fail-on`: a finding reaches that level; `exit-code`: something differs
    /// or needs attention; `check`: other changes were saved. New reasons can be added.
    reason: &'static str,
    /// The labels of the stacks whose deploys would not succeed.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    stacks: Vec<String>,
}

impl FailureJson {
    pub(super) fn of(reason: &FailureReason) -> Self {
        let (reason, stacks) = match reason {
            FailureReason::Deploy(failure) => ("deploy", failure.stacks.clone()),
            FailureReason::Threshold(_) => ("fail-on", Vec::new()),
            FailureReason::Objection(Objection::OtherChanges) => ("check", Vec::new()),
            FailureReason::Objection(_) => ("exit-code", Vec::new()),
        };
        Self { reason, stacks }
    }
}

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
    #[cfg_attr(test, schemars(with = "schema::findings::GapsSchema"))]
    #[serde(rename = "not_checked")]
    gaps: Gaps,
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
    /// The nodes, stacks and services that need attention. Only if `diff --live` compares the whole swarm.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    troubles: &'a [SwarmTrouble],
    /// Only if `diff --live` compares the whole swarm, and fails.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, schemars(with = "FailureJson", transform = schema::may_be_absent))]
    failure: Option<FailureJson>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Entry<'a> {
    #[serde(flatten)]
    about: &'a StackDescription,
    /// The name, and what tells it from other stacks of that name, such as `shop (production)`.
    #[cfg_attr(test, schemars(transform = schema::may_be_absent))]
    label: &'a str,
    /// `gone`: no file deploys it any more, but it still runs; `fails`: the deploy does not finish,
    /// or some tasks cannot run; `refused`: Docker refuses the file.
    state: StackState,
    /// The services that still run, of a stack that is not in the repository any more.
    left: Vec<OrphanedService<'a>>,
    /// The changes, with the schema `diff`; null if there is nothing to compare.
    #[cfg_attr(test, schemars(extend("type" = ["object", "null"])))]
    diff: Value,
    /// If Docker refuses the file: the findings that the change adds, or else the first mistake.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    findings: Vec<StatusFindingJson>,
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

impl ComparedChange {
    /// Writes the output of `diff --format json`. A single stack that the user has named gets the schema `diff`.
    /// Anything else gets the schema `diffs`, which lists the stacks.
    ///
    /// Both also have what belongs to no compared stack: "loose" findings, such as those about a deploy script, and the
    /// running stacks and services that no file declares.
    pub(crate) fn write_json(&self, out: &mut dyn WriteColor) -> io::Result<()> {
        self.write_json_with(None, out)
    }

    /// Like [`Self::write_json`], with the reason for which the command fails.
    pub(super) fn write_json_with(
        &self,
        failure: Option<&FailureReason>,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let failure = failure.map(FailureJson::of);
        let undeclared = UndeclaredStackJson::all(&self.undeclared.stacks);
        let standalone_services: Vec<_> =
            self.undeclared.services.iter().map(String::as_str).collect();

        if let (JsonShape::OneStack, [only]) = (self.shape, &self.stacks[..]) {
            // The stack's document was serialized while its analysis was still alive, so parse it to add to it.
            let mut document: Value = serde_json::from_slice(&only.document)?;
            self.add_loose_findings(&mut document)?;
            if !undeclared.is_empty() {
                document["undeclared"] = serde_json::to_value(undeclared)?;
            }
            if !standalone_services.is_empty() {
                document["standalone_services"] = standalone_services.into();
            }
            if !self.troubles.is_empty() {
                document["troubles"] = serde_json::to_value(&self.troubles)?;
            }
            if let Some(failure) = failure {
                document["failure"] = serde_json::to_value(failure)?;
            }
            write_json(out, &document)?;
        } else {
            write_json(
                out,
                &Document {
                    schema: SCHEMA,
                    version: env!("CARGO_PKG_VERSION"),
                    stacks: self.stacks.iter().map(Entry::of).collect(),
                    gaps: self.all_gaps(),
                    findings: self.loose_findings(),
                    undeclared,
                    standalone_services,
                    troubles: &self.troubles,
                    failure,
                },
            )?;
        }
        writeln!(out)
    }

    fn loose_findings(&self) -> Vec<StatusFindingJson> {
        StatusFindingJson::all(self.loose.iter().flat_map(|(_, it)| &it.finding))
    }

    /// Adds the *loose* findings, which belong to no stack, to the JSON `document` of the only stack. An example is a
    /// mistake in the script that deploys it.
    fn add_loose_findings(&self, document: &mut Value) -> io::Result<()> {
        let loose = self.loose_findings();
        if loose.is_empty() {
            return Ok(());
        }

        // The summary only covers the stack, and these findings can make its verdict worse.
        let verdict = &self.verdict_of_deploys;
        document["summary"]["verdict"] = verdict_word(verdict.status().into()).into();
        if verdict.fails() {
            document["summary"]["succeeds"] = false.into();
        }
        for finding in loose {
            let finding = serde_json::to_value(finding)?;
            document["findings"].as_array_mut().into_iter().for_each(|it| it.push(finding.clone()));
        }
        Ok(())
    }
}

impl<'a> Entry<'a> {
    /// Builds the entry of one stack in the JSON document for several stacks.
    fn of(stack: &'a ComparedStack) -> Self {
        // These services are assumed to keep running although their stack was removed from the repository.
        let left = stack.left.iter().map(|name| OrphanedService {
            object: "service",
            name,
            outcome: "left",
        });
        // If Docker cannot load the files, there is no diff, and the findings say why. Otherwise, embed the stack's own
        // document, which is already serialized and has its findings. A removed stack has none.
        let (diff, findings) = if stack.state == StackState::Refused {
            (Value::Null, StatusFindingJson::all(stack.problems.iter().flat_map(|it| &it.finding)))
        } else {
            (serde_json::from_slice(&stack.document).unwrap_or_default(), Vec::new())
        };
        Self {
            about: &stack.about,
            label: &stack.label,
            state: stack.state,
            left: left.collect(),
            diff,
            findings,
        }
    }
}

#[test]
fn the_published_schema_is_current() {
    schema::assert_output::<Document>(
        "diffs",
        "swarm-plan diff --format json, over several stacks",
    );
}
