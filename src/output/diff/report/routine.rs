//! Counts the services that restart on every deploy, as with `image: app:${TAG}` if `TAG` is the commit.
//!
//! Their names would be the same in each report, and would hide the services that the change is about.

use indexmap::IndexSet;
use swarm_plan_core::plural::format_count;
use swarm_plan_lint::deploy_tools::fresh_value::FreshValue;
use swarm_plan_project::deploy::outside_values::ReleaseVariable;

use crate::output::diff::report::effect::{EffectKind, RowEffect};
use crate::output::diff::report::rows::Row;
use crate::output::diff::report::subject::ObjectKind;
use crate::review::text::{join_abbreviated, join_with_and};

/// Why a service restarts whatever the commit has changed.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct RoutineRestart {
    /// A clause such as "TAG is the commit".
    pub cause: String,
    /// Whether a count still names the service, as it does a database or a job.
    pub is_named: bool,
}

/// Says why a `variable` has a new value in each deploy.
pub(super) fn cause(variable: &str, fresh: FreshValue) -> String {
    match fresh {
        FreshValue::Commit => format!("{variable} is the commit"),
        FreshValue::Clock => format!("{variable} is the time of the deploy"),
    }
}

/// Replaces the rows of the services that restart on every deploy with one row, such as "5 services will restart on
/// every deploy, because TAG is the commit". Their names would hide the services that the change is about.
pub(super) fn fold(rows: &mut Vec<Row>) {
    // A row with edits or notes has more to say, and stays.
    let is_routine =
        |row: &Row| row.routine.is_some() && row.edits.is_empty() && row.notes.is_empty();
    let is_restart = |row: &Row| row.effect.kind == EffectKind::Restarts;
    // A row that counts one service could as well name it.
    if rows.iter().filter(|it| is_routine(it) && is_restart(it)).count() < 2 {
        return;
    }

    let folded: Vec<_> = rows.extract_if(.., |it| is_routine(it)).collect();
    let causes = folded.iter().flat_map(|it| &it.routine).map(|it| it.cause.as_str());
    // Jobs "run again" instead of restarting, and get a clause of their own.
    let (restarts, jobs): (Vec<_>, Vec<_>) = folded.iter().partition(|it| is_restart(it));
    // Some restarts, such as that of a database, are worth naming even so.
    let named = restarts.iter().filter(|row| row.routine.as_ref().is_some_and(|it| it.is_named));
    let named: Vec<_> = named.flat_map(|it| &it.names).collect();
    let jobs: Vec<_> = jobs.iter().flat_map(|it| &it.names).collect();

    // This is "would" if the deploy is only hypothetical.
    let will = folded[0].effect.auxiliary();
    let reruns = if jobs.is_empty() {
        String::new()
    } else {
        format!(" and {} {will} run again,", join_with_and(&jobs))
    };
    let text = format!(
        "{will} restart on every deploy{},{reruns} because {}",
        including(&named),
        distinct(causes)
    );

    let has_other_service = rows.iter().any(|it| it.kind == ObjectKind::Service);
    let count =
        format_count(restarts.len(), if has_other_service { "other service" } else { "service" });
    rows.push(Row::new(ObjectKind::Service, count, RowEffect::new(EffectKind::Restarts, text)));
}

/// Returns the sentence that counts the services which restart on every deploy, for the stacks that have no rows in the
/// report.
///
/// `of_stacks` has the variables that cause this in each stack, such as `TAG` in `image: app:${TAG}`. Their `fresh`
/// says why the value is new each time: it is the commit, or the time.
pub(super) fn in_other_stacks(of_stacks: &[Vec<&ReleaseVariable>]) -> Option<String> {
    let variables = || of_stacks.iter().flatten();
    let causes: Vec<_> = variables().filter_map(|it| Some(cause(&it.name, it.fresh?))).collect();
    let causes = distinct(causes.iter().map(String::as_str));
    // The restart of a database or a job is worth naming, even if every deploy causes it.
    let named = variables().filter(|it| it.is_of_database_or_job).map(|it| &it.service);
    let named = including(&Vec::from_iter(named.collect::<IndexSet<_>>()));

    // Count by stack and name, because staging and production each have a `web` of their own.
    let services = of_stacks
        .iter()
        .enumerate()
        .flat_map(|(stack, own)| own.iter().map(move |it| (stack, &it.service)));
    let count = services.collect::<IndexSet<_>>().len();
    let services = format_count(count, "service");
    (count > 0).then(|| {
        format!(
            "In other stacks, {services} will restart on every deploy{named}, because {causes}."
        )
    })
}

/// Returns a phrase such as ", including db", or an empty string.
fn including(names: &[&String]) -> String {
    if names.is_empty() { String::new() } else { format!(", including {}", join_with_and(names)) }
}

fn distinct<'a>(causes: impl Iterator<Item = &'a str>) -> String {
    join_abbreviated(&Vec::from_iter(causes.collect::<IndexSet<_>>()))
}
