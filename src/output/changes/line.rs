//! One-line summaries of a deploy for each service, such as
//! `restarts 3 tasks, takes ~51s: image changed`.

use std::cell::OnceCell;
use std::collections::BTreeMap;

use swarm_plan_core::plan::Plan;
use swarm_plan_core::plan::diff::{Change, Diff, Field, Object, Outcome, Reach, Remark, Stage};
use swarm_plan_core::plural::count;

use crate::output::changes::value::SecretFilter;
use crate::output::changes::{Comparison, Review, Reviewed, words};
use crate::output::plan::{nowhere, time};
use crate::output::text::few;

/// Returns the summary of each service, keyed by its name in the stack file.
pub fn service_lines(it: &Comparison) -> BTreeMap<String, String> {
    Reviewed { comparison: *it, review: &Review::default() }.service_lines()
}

impl Reviewed<'_> {
    /// The line of each service with the worst finding that the change introduces for it.
    pub(crate) fn service_lines(&self) -> BTreeMap<String, String> {
        // Finding the secrets is slow, so do it only when a message could contain one.
        let filter = OnceCell::new();
        let shown = |text: &str| filter.get_or_init(|| SecretFilter::of(self.hidden)).text(text);
        let docker = |message: &str| {
            format!("Docker refuses: {}", first_line(&shown(&words::docker(message))))
        };
        let stop = stop(self.diff).map(&docker);
        let accepted = |change: &Change| {
            let mut text = match words::dependency(change) {
                Some(on) if change.outcome == Outcome::Unknown => format!("{}: {on}", what(change)),
                _ => line(change, self.plan, &shown),
            };
            if let Some(finding) = self.shown().find(|it| it.service == change.key) {
                text = format!("! {text}; {}: {}", finding.severity, shown(&finding.message));
                text.extend(finding.help.iter().map(|help| format!("; {}", shown(help))));
            }
            text
        };
        let entry = |change: &Change| {
            let refused = change.message().filter(|_| change.outcome == Outcome::Fails);
            let refused = stop.clone().or_else(|| refused.map(|it| docker(it)));
            Some((change.key.clone()?, refused.unwrap_or_else(|| accepted(change))))
        };
        self.diff.changes().filter(|it| it.object == Object::Service).filter_map(entry).collect()
    }
}

/// Returns Docker's error if the deploy stops before it reaches the services.
fn stop<'a>(diff: &'a Diff) -> Option<&'a str> {
    let halt = diff.halt.filter(|_| diff.reach(Stage::Services) == Reach::Not)?;
    let step = diff.steps.iter().filter(|it| it.stage == halt.stage).flat_map(|it| &it.changes);
    let mut refused = step.filter(|it| it.outcome == Outcome::Fails);
    Some(refused.find_map(|it| it.message().map(AsRef::as_ref)).unwrap_or_default())
}

fn first_line(text: &str) -> &str {
    text.trim().lines().next().unwrap_or_default()
}

fn line(change: &Change, plan: Option<&Plan>, shown: &dyn Fn(&str) -> String) -> String {
    if let Some(summary) = plan.and_then(|it| pending(it, change)) {
        return summary;
    }
    let what = what(change);
    let (time, why) = (plan.and_then(|it| duration(it, change)), why(change));
    let time = time.map(|it| format!(", {it}")).unwrap_or_default();
    format!("{what}{time}{}", why.map(|it| format!(": {}", shown(&it))).unwrap_or_default())
}

/// Returns a summary such as `will stay pending: no node has disk=ssd`, if tasks cannot be placed.
fn pending(plan: &Plan, change: &Change) -> Option<String> {
    let at = place(plan, change)?;
    let service = &plan.services[at];
    let waiting = service.missing();
    let pending = plan.pending_of(at).filter(|_| waiting > 0)?;
    let why = nowhere(plan, pending);
    let all = service.wanted();
    if waiting as u64 == all {
        return Some(format!("will stay pending: {why}"));
    }
    Some(format!("{waiting} of {} will stay pending: {why}", count(all, "task")))
}

/// Returns the service's index in the plan.
fn place(plan: &Plan, change: &Change) -> Option<usize> {
    plan.place_of(&change.name)
}

fn what(change: &Change) -> String {
    let tasks = change.tasks.map(|it| count(it, "task"));
    match change.outcome {
        Outcome::None => "no changes".to_owned(),
        Outcome::Scale => scaled(change).unwrap_or_else(|| "no restart".to_owned()),
        Outcome::Ignored | Outcome::InPlace => "no restart".to_owned(),
        Outcome::Unknown => "might restart tasks".to_owned(),
        Outcome::Create => match tasks {
            Some(it) => format!("new, starts {it}"),
            None => "new, starts 1 task on each node".to_owned(),
        },
        Outcome::Restart if change.remarks.contains(&Remark::RunsAgain) => "runs again".to_owned(),
        Outcome::Restart => match change.replaced() {
            Some(some) => format!("restarts {}", count(some, "task")),
            None => "restarts all tasks".to_owned(),
        },
        Outcome::Delete => "is removed".to_owned(),
        Outcome::Fails => "Docker refuses the service".to_owned(),
    }
}

/// Describes a change of `replicas`, such as `starts 2 more tasks, no restart`.
fn scaled(change: &Change) -> Option<String> {
    let field = change.fields.iter().find(|it| it.outcome == Outcome::Scale)?;
    let number = |it: &Option<serde_json::Value>| it.as_ref()?.as_u64();
    let (old, new) = (number(&field.old)?, number(&field.new)?);
    Some(if new > old {
        format!("starts {}, no restart", count(new - old, "more task"))
    } else {
        format!("stops {}, no restart", count(old - new, "task"))
    })
}

/// Returns how long the update takes, such as `takes ~51s`, if this deploy causes one.
fn duration(plan: &Plan, change: &Change) -> Option<String> {
    let at = place(plan, change)?;
    let update = plan.update_of(at).filter(|it| it.is_deploy)?;
    if update.never_ends() {
        return Some("cannot finish".to_owned());
    }
    update.course.done_at.filter(|it| *it > 0).map(|it| format!("takes ~{}", time(it)))
}

/// Names the keys that restart tasks or might restart them, such as `image changed`.
fn why(change: &Change) -> Option<String> {
    let is_cause = |it: &&Field| it.outcome == change.outcome;
    if !matches!(change.outcome, Outcome::Restart | Outcome::Unknown) {
        return None;
    }
    let names: Vec<&str> =
        change.fields.iter().filter(is_cause).map(|it| it.name.as_str()).collect();
    if let [one] = names.as_slice() {
        return Some(format!("{one} changed"));
    }
    let mut short: Vec<&str> = names.iter().map(|it| top(it)).collect();
    short.dedup();
    (!short.is_empty()).then(|| format!("{} changed", few(&short)))
}

/// Shortens a field name to its key in the service, or to its key under `deploy`.
fn top(name: &str) -> &str {
    let from = if name.starts_with("deploy.") { "deploy.".len() } else { 0 };
    let end = name[from..].find(['.', ' ']).map_or(name.len(), |it| from + it);
    &name[..end]
}
