//! Tells whether a deploy can fix a failing service without changing its spec.

use std::collections::BTreeSet;

use swarm_plan_core::cluster::TaskState;
use swarm_plan_core::cluster::running::RunningService;
use swarm_plan_core::image::{self, RecognizedImage};
use swarm_plan_core::plan::diff::{Change, Diff, Object, Outcome};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::convert::NAMESPACE_LABEL;
use swarm_plan_core::swarm::lifetime::{calls, is_migration};
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::message_format::backticked;
use crate::rules::framework::rule::RuleContext;

/// The end of the help for a warning that the user may know to be outdated.
pub(super) const IF_FIXED: &str =
    "if you have fixed the cause, deploy once without `--fail-on warning`";

/// Something in a deploy that might let the next task of a failing service work.
pub(super) struct RecoveryProspect {
    /// Whether the deploy supplies something that the service is known to lack. It must then pass a deploy job.
    pub is_likely_fix: bool,
    /// A sentence that says what it is.
    pub note: String,
}

impl RecoveryProspect {
    /// Returns the best reason to hope that a failing service works after this deploy, although its version is the
    /// same.
    ///
    /// Its database may be back, the deploy may send credentials for its image, or the deploy may create or change
    /// a service that it needs.
    ///
    /// `is_likely_fix` says that the deploy or the swarm now supplies something that the service is known to lack, and
    /// is `false` for a mere possibility. Returns `None` if no failure is recorded, or if nothing gives hope.
    pub(super) fn find(change: &Change, diff: &Diff, context: &RuleContext) -> Option<Self> {
        let stack = context.stack()?;
        let running = diff.running.service(&change.name)?;
        let last_failure = running.versions().last_failure()?;

        if let Some(database) = last_failure.missed_database() {
            let note = format!(
                "It failed while {} was down, which is running again.",
                backticked(database)
            );
            return Some(Self { is_likely_fix: true, note });
        }
        // No change to another service helps a task whose image can't be pulled.
        if last_failure.lacks_image() {
            let sends_credentials = stack.images.deploy.with_registry_auth == Some(true);
            return sends_credentials.then(|| Self {
                is_likely_fix: true,
                note:
                    "The image could not be pulled, but this deploy sends new registry credentials."
                        .to_owned(),
            });
        }

        let called = called_services(&change.name, diff, context);
        let others =
            diff.changes().filter(|it| it.object == Object::Service && it.name != change.name);
        let changed = others.filter(|it| it.outcome == Outcome::Create || changes_tasks(it));
        // A migration or a new data store may be needed although no call shows it (`may_be_needed`). A likely fix needs
        // a known call, to a service that is new, is down, or gets other networks or aliases.
        let prospects = changed.filter_map(|other| {
            let is_called = called.contains(&other.name);
            let verb = if other.outcome == Outcome::Create { "creates" } else { "changes" };
            (is_called || may_be_needed(other, diff, stack)).then(|| Self {
                is_likely_fix: is_called && becomes_available(other, diff),
                note: format!(
                    "This deploy {verb} {}, which might fix the failure.",
                    backticked(&other.name)
                ),
            })
        });
        prospects.max_by_key(|it| it.is_likely_fix)
    }
}

/// Returns the full name of a service that `caller` depends on, that is down, and that the deploy leaves as it is.
pub(super) fn down_callee(caller: &str, diff: &Diff, context: &RuleContext) -> Option<String> {
    let is_changed = |name: &str| diff.changes().any(|it| it.name == name && changes_tasks(it));
    let is_down = |name: &str| diff.running.service(name).is_some_and(RunningService::is_down);
    called_services(caller, diff, context)
        .into_iter()
        .find(|it| it != caller && is_down(it) && !is_changed(it))
}

/// Returns the help for a crashing service if one that it depends on, such as its database, is down and the deploy
/// leaves that as it is. Its own version is then an unlikely cause.
pub(super) fn help_for_down_callee(
    change: &Change,
    diff: &Diff,
    context: &RuleContext,
) -> Option<String> {
    let service = diff.running.service(&change.name)?;
    let last_failure = service.versions().last_failure()?;
    // A rejected task never started, so it can't have failed for lack of another service.
    if last_failure.state == TaskState::Rejected {
        return None;
    }

    let callee = down_callee(&change.name, diff, context)?;
    Some(format!(
        "get {} running first, because {} depends on it",
        backticked(&callee),
        backticked(&change.name)
    ))
}

/// Whether an edit of a service starts, stops or replaces tasks.
pub(super) fn changes_tasks(change: &Change) -> bool {
    change.fields.iter().any(|it| it.outcome >= Outcome::Scale)
}

/// Returns the full names of the services that `caller` depends on, also through others.
fn called_services(caller: &str, diff: &Diff, context: &RuleContext) -> BTreeSet<String> {
    let namespace = Namespace(diff.name);
    let mut reached = BTreeSet::new();
    let mut pending = vec![caller.to_owned()];
    while let Some(name) = pending.pop() {
        let calls = context.calls().iter().filter(|it| it.caller.full_name() == name);
        let targets = calls.filter_map(|it| Some(it.target()?.service.full_name()));
        let service = namespace.key_of(&name).and_then(|key| context.stack()?.service(key));
        let declared = service.into_iter().flat_map(|it| &it.depends_on);
        let needed = targets
            .chain(declared.map(|it| namespace.qualify(it)))
            .chain(callees_in_other_stacks(&name, diff).map(str::to_owned));
        pending.extend(needed.filter(|it| reached.insert(it.clone())));
    }
    reached
}

/// Returns the full names of the running services of other stacks whose address is in the new spec of `caller`. Their
/// files can be in another repository, so that only the swarm shows what the address means.
pub(super) fn callees_in_other_stacks<'a>(
    caller: &str,
    diff: &'a Diff,
) -> impl Iterator<Item = &'a str> + use<'a> {
    let key = Namespace(diff.name).key_of(caller).filter(|_| diff.running.is_real_swarm());
    let spec = key.and_then(|it| diff.specs.services.get(it));
    let (running, stack) = (diff.running, diff.name);

    spec.into_iter().flat_map(move |spec| {
        let all = running.services.values().map(|it| &it.spec);
        all.filter(move |callee| {
            callee.labels.get(NAMESPACE_LABEL).is_none_or(|owner| owner != stack)
        })
        .filter(move |it| calls(spec, it))
        .map(|it| it.name.as_str())
    })
}

/// Whether a changed service does not exist yet, is down, or gets other networks or aliases.
fn becomes_available(change: &Change, diff: &Diff) -> bool {
    let running = diff.running.service(&change.name);
    running.is_none_or(|it| it.versions().serving().next().is_none())
        || change.fields.iter().any(|it| it.path.starts_with("TaskTemplate.Networks"))
}

/// Whether others can depend on a changed service although the stack shows no call: it is a migration, or a new data
/// store whose address can be built into an image.
fn may_be_needed(change: &Change, diff: &Diff, stack: &Stack) -> bool {
    let Some(key) = &change.key else { return false };
    let spec = diff.specs.services.get(key);
    let known = spec.and_then(|it| image::recognize_image(&it.task_template.container_spec.image));

    (change.outcome == Outcome::Create && known.as_ref().is_some_and(RecognizedImage::is_stateful))
        || stack.service(key).is_some_and(is_migration)
}
