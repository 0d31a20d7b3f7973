//! One-line summaries of a deploy for each service, such as
//! `will restart 3 tasks, takes about 51s: image changed`.

use std::cell::OnceCell;
use std::collections::BTreeMap;

use swarm_plan_core::amount::format_duration;
use swarm_plan_core::plan::Plan;
use swarm_plan_core::plan::diff::{Change, Diff, Field, Object, Outcome, Reach, Remark, Stage};
use swarm_plan_core::plural::format_count;

use crate::output::diff::report::ShownProblem;
use crate::output::diff::words;
use crate::output::diff::words::scaling;
use crate::output::diff::words::top_key;
use crate::output::plan::nowhere;
use crate::review::comparison::ReviewedComparison;
use crate::review::mask::mask_of;
use crate::review::restart::RestartImpact;
use crate::review::text::join_abbreviated;

impl ReviewedComparison<'_> {
    /// Returns the words of a service's row that replace the duration of its update, such as `down for 13s`.
    fn noticed(&self, change: &Change) -> Option<String> {
        match self.restart(change) {
            RestartImpact::Proceeds(_) if self.simulation(change).is_none() => None,
            RestartImpact::Stuck => None,
            restart => restart.words(),
        }
    }

    /// Returns a few words for each service that the deploy changes or fails at, keyed by its name in the stack file.
    /// A service's own failure is left out if the reader already knows it, which `is_told` says for such a name.
    pub(crate) fn service_verdicts(
        &self,
        is_told: &dyn Fn(&str) -> bool,
    ) -> BTreeMap<String, String> {
        let mask = OnceCell::new();
        let shown = |text: &str| mask.get_or_init(|| mask_of(self.hidden)).redact(text);

        let entry = |change: &Change| {
            let key = change.key.as_ref()?;
            Some((key.clone(), self.service_verdict(key, change, is_told, &shown)?))
        };
        self.diff.changes().filter(|it| it.object == Object::Service).filter_map(entry).collect()
    }

    /// Returns the text of the code lens above the service `key`: what the deploy does to it. Returns `None` if there
    /// is nothing to say.
    ///
    /// `is_told` says whether the reader already knows that a service fails, as from a diagnostic. `shown` masks the
    /// secrets in a text.
    fn service_verdict(
        &self,
        key: &str,
        change: &Change,
        is_told: &dyn Fn(&str) -> bool,
        shown: &dyn Fn(&str) -> String,
    ) -> Option<String> {
        // This is a problem that the deploy causes for the service although it succeeds, such as an outage.
        let impact = self.problem_for(change).map(|it| shown(&it.block.message).replace('`', ""));

        let text = if self.diff.reach(Stage::Services) == Reach::Not {
            // The deploy stops before it updates any service. Only those that use a failing network, secret or config
            // get a text.
            shown(&failure(failing_object(self.diff, key)?))
        } else if change.outcome == Outcome::None {
            // An unchanged service can still suffer from the changes to others.
            return impact;
        } else if self.service_fails(change) && is_told(key) {
            return None;
        } else if change.outcome == Outcome::Fails {
            shown(&failure(change))
        } else {
            line(change, self.plan, self.noticed(change), shown)
        };

        // The impact comes first, because the end of a long lens is cut off.
        Some(impact.map_or_default(|it| it + "; ") + &text)
    }

    fn service_fails(&self, change: &Change) -> bool {
        change.outcome == Outcome::Fails
            || self.restart(change) == RestartImpact::Fails
            || self.plan.and_then(|it| pending(it, change)).is_some()
    }

    /// Returns the first problem that a successful deploy causes for a service.
    fn problem_for(&self, change: &Change) -> Option<ShownProblem> {
        let status_findings = self.review.status_findings().iter();
        let mut impacts =
            status_findings.filter(|it| it.accepted_by.is_some() || !it.stage.outages.is_empty());
        let impact = impacts
            .find(|it| it.service == change.key && !it.is_doubt() && self.diff.succeeds())?;
        Some(ShownProblem::of(impact.clone()))
    }
}

/// Returns a network, secret or config of the service `key` at which the deploy fails.
fn failing_object<'a>(diff: &'a Diff, key: &str) -> Option<&'a Change> {
    let task = &diff.specs.services.get(key)?.task_template;
    diff.changes().filter(|it| it.outcome == Outcome::Fails).find(|change| match change.object {
        Object::Config => task.container_spec.configs.iter().any(|it| it.name == change.name),
        Object::Secret => task.container_spec.secrets.iter().any(|it| it.name == change.name),
        _ => task.networks.iter().any(|it| it.target == change.name),
    })
}

/// Says why the deploy fails at an object, without Docker's error.
fn failure(change: &Change) -> String {
    let object =
        format!("{} {}", change.object.word(), change.key.as_ref().unwrap_or(&change.name));
    match change.fields.iter().find(|it| it.outcome == Outcome::Fails) {
        _ if change.is_port_taken => "deploy will fail: a port is already in use".to_owned(),
        Some(field) if change.object == Object::Service => {
            format!("deploy will fail: {} cannot change", field.name)
        }
        Some(_) => format!("deploy will fail: {object} cannot change"),
        None => format!("deploy will fail at {object}"),
    }
}

/// Describes a change to a service that Docker accepts, as in `will restart 3 tasks, takes about 51s: image changed`. A
/// `downtime` takes the place of the duration. `shown` masks the secrets in a text.
fn line(
    change: &Change,
    plan: Option<&Plan>,
    downtime: Option<String>,
    shown: &dyn Fn(&str) -> String,
) -> String {
    // If the outcome depends on variables that only the deploy knows, name those instead.
    if change.outcome == Outcome::Unknown
        && let Some(summary) = words::dependency(change)
    {
        return summary;
    }
    // Tasks that no node can run matter more than the details of the update.
    if let Some(summary) = plan.and_then(|it| pending(it, change)) {
        return summary;
    }

    let what = what(change);
    let time = downtime.or_else(|| duration(plan?, change));
    let why = why(change);
    let time = time.map_or_default(|it| format!(", {it}"));
    format!("{what}{time}{}", why.map_or_default(|it| format!(": {}", shown(&it))))
}

/// Returns a summary such as `will stay pending: no node has disk=ssd`, if tasks cannot be placed.
fn pending(plan: &Plan, change: &Change) -> Option<String> {
    let at = place(plan, change)?;
    let service = &plan.services[at];
    let waiting = service.missing();
    if waiting == 0 {
        return None;
    }

    let why = nowhere(plan, plan.pending_of(at)?);
    let all = service.wanted();
    if waiting as u64 == all {
        return Some(format!("will stay pending: {why}"));
    }
    Some(format!("{waiting} of {} will stay pending: {why}", format_count(all, "task")))
}

/// Returns the service's index in the plan.
fn place(plan: &Plan, change: &Change) -> Option<usize> {
    plan.place_of(&change.name)
}

/// Says in a few words what a deploy does to the tasks of a service, such as `will restart 3 tasks`.
fn what(change: &Change) -> String {
    let tasks = change.tasks.map(|it| format_count(it, "task"));
    match change.outcome {
        Outcome::None => "no changes".to_owned(),
        Outcome::Scale => scaled(change).unwrap_or_else(|| "no restart".to_owned()),
        Outcome::Unknown if words::may_restart(change) => "might restart tasks".to_owned(),
        Outcome::Ignored | Outcome::InPlace | Outcome::Unknown => "no restart".to_owned(),
        // The number of tasks of a global service depends on the nodes, and so can be unknown.
        Outcome::Create => match tasks {
            Some(it) => format!("new, will start {it}"),
            None => "new, will start 1 task on each node".to_owned(),
        },
        // Every deploy runs a job again.
        Outcome::Restart if change.remarks.contains(&Remark::RunsAgain) => {
            "will run again".to_owned()
        }
        Outcome::Restart => match change.replaced() {
            Some(some) => format!("will restart {}", format_count(some, "task")),
            None => "will restart all tasks".to_owned(),
        },
        Outcome::Delete => "will be removed".to_owned(),
        Outcome::Fails => "Docker will reject the service".to_owned(),
    }
}

/// Describes a change of `replicas`, such as `will start 2 more tasks, no restart`.
fn scaled(change: &Change) -> Option<String> {
    let (old, new) = scaling(change)?;
    Some(if new > old {
        format!("will start {}, no restart", format_count(new - old, "more task"))
    } else {
        format!("will stop {}, no restart", format_count(old - new, "task"))
    })
}

/// Returns how long the update takes, such as `takes about 51s`, if this deploy causes one.
fn duration(plan: &Plan, change: &Change) -> Option<String> {
    let at = place(plan, change)?;
    let update = plan.update_of(at).filter(|it| it.is_deploy)?;
    if update.never_ends() {
        return Some("cannot finish".to_owned());
    }
    update
        .course
        .done_at
        .filter(|it| *it > 0)
        .map(|it| format!("takes about {}", format_duration(it)))
}

/// Says why a deploy restarts the tasks of a service or might do so, such as `image changed`. Returns `None` if no
/// restart is expected, or if no field explains it.
fn why(change: &Change) -> Option<String> {
    // If the stack is removed before the deploy, all tasks stop, whatever has changed.
    if change.remarks.contains(&Remark::RemovedFirst) {
        return Some("the deploy removes it first".to_owned());
    }
    if !matches!(change.outcome, Outcome::Restart | Outcome::Unknown) {
        return None;
    }

    // Leave out the fields with a milder effect, such as `replicas` next to a new image.
    let is_cause = |it: &&Field| it.outcome == change.outcome;
    let names: Vec<&str> =
        change.fields.iter().filter(is_cause).map(|it| it.name.as_str()).collect();
    if let [one] = names.as_slice() {
        return Some(format!("{one} changed"));
    }

    // Several fields are named only by the keys that they are under, such as `environment`.
    let mut short: Vec<&str> = names.iter().map(|it| top_key(it)).collect();
    short.dedup();
    (!short.is_empty()).then(|| format!("{} changed", join_abbreviated(&short)))
}
