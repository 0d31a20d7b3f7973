//! What a deploy does to one object. Each row has one such effect, and the verdict counts them.

use swarm_plan_core::amount::format_duration;
use swarm_plan_core::plan::diff::{Change, FieldNote, Object, Outcome, Remark};
use swarm_plan_core::plan::{OneShot, PlannedService};
use swarm_plan_core::plural::format_count;
use swarm_plan_core::swarm::spec::{Mode, ServiceSpec};
use swarm_plan_lint::analysis::requests::RequestPath;
use swarm_plan_lint::behavior::calls::stale::{LostAddress, StaleCall};
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::RuleTopic;
use swarm_plan_lint::rules::framework::rule::{FailureScope, RuleTag};

use crate::output::diff::report::subject::ExistsIn;
use crate::output::diff::words;
use crate::output::diff::words::top_key;
use crate::output::status_symbols::StatusSymbol;
use crate::review::comparison::ReviewedComparison;
use crate::review::forecast::{Downtime, UpdateEffect, UpdateForecast};
use crate::review::restart::{RestartImpact, parallelism};
use crate::review::text::join_abbreviated_with_or;

/// The keys of a service that need not replace its tasks.
const KEYS_WITHOUT_RESTART: [&str; 5] = [
    "deploy.labels",
    "deploy.replicas",
    "deploy.update_config",
    "deploy.rollback_config",
    "deploy.placement",
];

/// Whether an edit of a key that reaches the swarm always replaces the tasks. This is for edits that no spec shows.
pub(super) fn replaces_tasks(key: &str) -> bool {
    !KEYS_WITHOUT_RESTART.contains(&top_key(key))
}

/// The kinds of effects, in the order of the rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum EffectKind {
    /// The new tasks will not work.
    Fails,
    /// The update will stop the last task, and then wait forever.
    GoesDown,
    /// The update will wait forever.
    Stalls,
    MightStall,
    Downtime,
    FailedRequests,
    Restarts,
    Removed,
    Stops,
    MightStop,
    MightRestart,
    RunsAgain,
    /// It has no running task, and gets some.
    Starts,
    Scales,
    MightScale,
    Updated,
    /// It might be updated without a restart.
    MightUpdate,
    Created,
    /// Docker rejected the previous version, so it is not known whether an older one runs.
    Deployed,
    /// Docker rejects the stack or ignores the edit, so we claim no effect.
    Changed,
    New,
    /// It is no longer in the stack file, and we claim no effect.
    Dropped,
    /// The deploy leaves it alone, but the reader should know about its state.
    Noted,
}

/// The effect in a row.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct RowEffect {
    pub kind: EffectKind,
    /// Whether tasks will not run, or the update will not finish. A created or scaled service can fail too.
    pub fails: bool,
    /// The words after the names. `{will}`, `{has}`, `{is}` and `{it}` stand for the words that depend on the subject.
    template: String,
    /// Whether the words give a reason, which [`Self::because`] adds.
    has_reason: bool,
    /// The topic of the warning that would only repeat that reason.
    pub(super) repeated_by: Option<RuleTopic>,
}

impl EffectKind {
    /// Returns the sign in front of a row with this effect. It shows what happens to the object, so a restart that
    /// fails has the same sign as any other restart.
    pub(crate) fn symbol(self) -> StatusSymbol {
        match self {
            Self::Fails
            | Self::GoesDown
            | Self::Stalls
            | Self::MightStall
            | Self::Downtime
            | Self::FailedRequests
            | Self::Restarts
            | Self::RunsAgain => StatusSymbol::Restart,
            Self::Removed | Self::Dropped => StatusSymbol::Remove,
            Self::MightStop | Self::MightRestart | Self::MightScale | Self::MightUpdate => {
                StatusSymbol::Unknown
            }
            Self::Stops
            | Self::Starts
            | Self::Scales
            | Self::Updated
            | Self::Deployed
            | Self::Changed => StatusSymbol::Update,
            Self::Created | Self::New => StatusSymbol::Create,
            // The deploy leaves the object alone, but the reader should know about its state.
            Self::Noted => StatusSymbol::Risk,
        }
    }

    /// Whether it says what a deploy does, and not only how the files differ.
    pub(super) fn is_prediction(self) -> bool {
        !matches!(self, Self::Changed | Self::New | Self::Dropped | Self::Noted)
    }

    /// Whether the tasks that run are not replaced.
    pub(super) fn keeps_tasks(self) -> bool {
        matches!(
            self,
            Self::Scales
                | Self::MightScale
                | Self::Updated
                | Self::MightUpdate
                | Self::Changed
                | Self::Noted
        )
    }

    /// Whether the clients of a service notice it.
    pub(super) fn is_noticed(self) -> bool {
        matches!(
            self,
            Self::Fails | Self::GoesDown | Self::Downtime | Self::FailedRequests | Self::Stops
        )
    }
}

impl RowEffect {
    pub(super) fn new(kind: EffectKind, template: impl Into<String>) -> Self {
        let fails = matches!(kind, EffectKind::Fails | EffectKind::GoesDown | EffectKind::Stalls);
        Self { kind, fails, template: template.into(), has_reason: false, repeated_by: None }
    }

    /// Returns the effect for an object whose deploy we cannot predict.
    pub(super) fn without_claim(sides: ExistsIn) -> Self {
        match sides {
            ExistsIn::New => Self::new(EffectKind::New, "{is} new"),
            ExistsIn::Old => Self::new(EffectKind::Dropped, "{is} no longer in the stack file"),
            ExistsIn::Both => Self::new(EffectKind::Changed, "{has} changed"),
        }
    }

    /// Returns the effect of edits that only matter if one of these `variables` is set. `keys` are the edited keys.
    pub(super) fn if_variables_are_set(variables: &[String], keys: &[&str]) -> Self {
        // A new constraint can move tasks.
        let may_restart = |key: &&str| replaces_tasks(key) || top_key(key) == "deploy.placement";
        let (kind, verb) = if keys.is_empty() || keys.iter().any(may_restart) {
            (EffectKind::MightRestart, "restart")
        } else if keys.contains(&"deploy.replicas") {
            (EffectKind::MightScale, "scale")
        } else {
            (EffectKind::MightUpdate, "be updated without a restart")
        };
        Self::new(kind, format!("might {verb} if {} is set", join_abbreviated_with_or(variables)))
    }

    /// Returns the words that follow the names of this number of objects.
    pub(super) fn words(&self, objects: usize) -> String {
        let [has, is, it] =
            if objects == 1 { ["has", "is", "it"] } else { ["have", "are", "they"] };
        let text = self.template.replace("{will}", "will").replace("{has}", has);
        text.replace("{is}", is).replace("{it}", it)
    }

    /// Returns its words for rewriting the values that they quote.
    pub(super) fn template_mut(&mut self) -> &mut String {
        &mut self.template
    }

    /// Adds that the service might not work after its restart. That replaces a reason for a mere interruption.
    fn with_lasting_risk(self) -> Self {
        let restart = if self.has_reason { Self::new(self.kind, "{will} restart") } else { self };
        restart.followed_by(", and might stop working")
    }

    /// Rewords the effect for a deploy that will not happen as things are.
    pub(super) fn make_conditional(&mut self) {
        self.template = self.template.replace("{will}", "would");
    }

    /// Returns `{will}`, or "would" if the effect is conditional.
    pub(super) fn auxiliary(&self) -> &'static str {
        if self.template.contains("{will}") { "{will}" } else { "would" }
    }

    /// Joins two effects on one service. The verdict counts the `main` one.
    pub(super) fn both(first: &Self, main: &Self) -> Self {
        let template = format!("{}, and {}", first.template, main.template);
        let has_reason = first.has_reason || main.has_reason;
        let repeated_by = first.repeated_by.or(main.repeated_by);
        Self {
            kind: main.kind,
            fails: first.fails || main.fails,
            template,
            has_reason,
            repeated_by,
        }
    }

    /// Adds the reason for the effect, such as "it has 0 replicas".
    pub(super) fn because(self, reason: &str) -> Self {
        Self { has_reason: true, ..self.followed_by(&format!(" because {reason}")) }
    }

    /// Like [`Self::because`], for a reason that a warning on this `topic` has too.
    fn because_of(self, topic: RuleTopic, reason: &str) -> Self {
        Self { repeated_by: Some(topic), ..self.because(reason) }
    }

    /// Returns the words that lead from the effect to the names of the services that it affects.
    pub(super) fn link_to_affected(&self) -> &'static str {
        // "Which" would refer to the reason.
        if self.has_reason { "; this affects" } else { ", which affects" }
    }

    pub(super) fn followed_by(self, text: &str) -> Self {
        Self { template: self.template + text, ..self }
    }
}

impl ReviewedComparison<'_> {
    /// Returns what the deploy does to a service, network, secret or config, in the words that follow its name in the
    /// report, such as "will restart with downtime".
    ///
    /// The outcome of the change usually decides. But "restart" would mislead for a service that has no working tasks
    /// before or after the deploy, so those cases are matched before the usual restart, scaling and update.
    ///
    /// The texts are templates: `{will}`, `{has}` and `{it}` are filled in later, since a row can stand for several
    /// services, or for a deploy that is only hypothetical.
    pub(super) fn effect(&self, change: &Change) -> RowEffect {
        // The deploy may not happen, so only say that the object is new, changed or gone from the file.
        if self.might_be_rejected() && change.outcome != Outcome::None {
            return RowEffect::without_claim(match change.outcome {
                Outcome::Create => ExistsIn::New,
                Outcome::Fails if !self.exists(change) => ExistsIn::New,
                Outcome::Delete => ExistsIn::Old,
                _ => ExistsIn::Both,
            });
        }
        self.effect_if_accepted(change)
    }

    /// Returns the [`Self::effect`] of a change in a deploy that Docker accepts.
    pub(super) fn effect_if_accepted(&self, change: &Change) -> RowEffect {
        let effect = self.effect_on_object(change);
        match self.closed_ports(change) {
            Some(clause) => effect.followed_by(&format!(", and {clause}")),
            None => effect,
        }
    }

    /// Returns what an accepted deploy does to an object and its tasks.
    fn effect_on_object(&self, change: &Change) -> RowEffect {
        let is_service = change.object == Object::Service;
        match change.outcome {
            Outcome::None => RowEffect::new(EffectKind::Noted, "{will} not change"),
            // `Fails` only completes the match: a rejected change stops the deploy, which the callers handle.
            Outcome::Ignored | Outcome::Fails => {
                RowEffect::new(EffectKind::Changed, "{has} changed, but Docker {will} ignore that")
            }
            Outcome::Delete => RowEffect::new(EffectKind::Removed, "{will} be removed"),
            // `with_failure` adds a clause if the new tasks are known not to run.
            Outcome::Create => {
                self.with_failure(change, RowEffect::new(EffectKind::Created, "{will} be created"))
            }
            // Networks, secrets and configs have no tasks. The arms after these two are about existing services.
            Outcome::Unknown if !is_service => RowEffect::new(EffectKind::Changed, "might change"),
            _ if !is_service => RowEffect::new(EffectKind::Updated, "{will} be updated"),
            // `words::scaling` returns the old and the new number of replicas. With `replicas: 0`, the tasks stop
            // whatever else has changed.
            _ if matches!(words::scaling(change), Some((1.., 0))) => {
                RowEffect::new(EffectKind::Stops, "{will} stop")
            }
            _ if change.loses_all_nodes() => self.loss_of_all_nodes(change),
            // It stays at 0 replicas, so even a new image has no task to replace.
            Outcome::Restart | Outcome::InPlace if self.changes_absent_tasks(change) => {
                RowEffect::new(EffectKind::Updated, "{will} be updated without a restart,")
                    .because("{it} {has} 0 replicas")
            }
            _ if matches!(words::scaling(change), Some((0, 1..))) => {
                self.with_failure(change, RowEffect::new(EffectKind::Starts, "{will} start"))
            }
            // The swarm shows that none of its tasks works now, so this is a start rather than a restart.
            _ if self.starts_from_nothing(change) => with_scaling(
                change,
                self.with_failure(change, RowEffect::new(EffectKind::Starts, "{will} start")),
            ),
            Outcome::Restart => with_scaling(change, self.restart_effect(change)),
            // An unknown value can restart the tasks, unless it is only in the labels of the service.
            Outcome::Unknown if words::may_restart(change) => {
                with_scaling(change, possible_restart(change))
            }
            Outcome::InPlace | Outcome::Scale | Outcome::Unknown => match scaling(change) {
                Some(effect) => self.with_failure(change, effect),
                None => RowEffect::new(EffectKind::Updated, "{will} be updated without a restart"),
            },
        }
    }

    /// Returns the effect on a global service that matches no node any more. The findings say how certain that is, and
    /// whether it is a failure.
    fn loss_of_all_nodes(&self, change: &Change) -> RowEffect {
        let key = change.key.as_deref().unwrap_or_default();
        if !self.review.certainly_lacks_node(key) {
            return RowEffect::new(EffectKind::MightStop, "might stop");
        }
        let mut findings = self.review.status_findings().iter();
        let fails = findings.any(|it| it.fails_deploy && it.services.iter().any(|own| own == key));
        RowEffect { fails, ..RowEffect::new(EffectKind::Stops, "{will} stop") }
    }

    /// Returns the effect of new tasks for the service with this key, without a forecast of its downtime.
    pub(super) fn plain_restart(&self, key: &str) -> RowEffect {
        if self
            .diff
            .specs
            .services
            .get(key)
            .is_some_and(|it| OneShot::of(it, self.diff.specs.services.values()).is_some())
        {
            RowEffect::new(EffectKind::RunsAgain, "{will} run again")
        } else {
            RowEffect::new(EffectKind::Restarts, "{will} restart")
        }
    }

    /// Whether Docker rejects the deploy, or would if it got the files as they are written.
    pub(super) fn might_be_rejected(&self) -> bool {
        !self.diff.succeeds()
            || self.review.status_findings().iter().any(|it| it.is_new() && it.is_rejection())
    }

    fn exists(&self, change: &Change) -> bool {
        let running = self.diff.running;
        match change.object {
            Object::Service => running.services.contains_key(&change.name),
            Object::Network => running.networks.contains_key(&change.name),
            Object::Secret => running.secrets.contains_key(&change.name),
            Object::Config => running.configs.contains_key(&change.name),
        }
    }

    /// Whether a change would replace the tasks of a service, if that had any.
    fn changes_absent_tasks(&self, change: &Change) -> bool {
        let has_no_replicas = |spec: &ServiceSpec| matches!(&spec.mode, Mode::Replicated(it) if it.replicas == Some(0));
        change.tasks.unwrap_or_default() == 0
            && self.spec(change).is_some_and(has_no_replicas)
            && change.fields.iter().any(|it| it.path.starts_with("TaskTemplate"))
    }

    /// Adds that the tasks which a change starts will not run.
    fn with_failure(&self, change: &Change, effect: RowEffect) -> RowEffect {
        let failure = match self.planned(change).map(PlannedService::missing) {
            Some(pending @ 1..) => format!(", but {} cannot run", format_count(pending, "task")),
            _ if self.fails(change) => ", but {will} fail".to_owned(),
            _ => return effect,
        };
        RowEffect { fails: true, ..effect.followed_by(&failure) }
    }

    /// Returns the effect on a service whose tasks are replaced, such as "will restart with downtime".
    ///
    /// An update that fails or is stuck, or a stack that is removed first, is reported as such. Otherwise, a finding
    /// that casts doubt on the new tasks decides, and without one the forecast of the update.
    fn restart_effect(&self, change: &Change) -> RowEffect {
        let restart_with =
            |text: &str| RowEffect::new(EffectKind::Restarts, format!("{{will}} restart{text}"));
        let Some(spec) = self.spec(change) else { return restart_with("") };
        if change.remarks.contains(&Remark::RunsAgain) {
            return RowEffect::new(EffectKind::RunsAgain, "{will} run again,")
                .because("each deploy repeats a job");
        }

        let impact = self.restart(change);
        let fails_or_is_removed = matches!(
            impact,
            RestartImpact::Fails
                | RestartImpact::Stuck
                | RestartImpact::GoesDown
                | RestartImpact::RemovedFirst
        );
        // A forecast such as "without downtime" assumes that the new tasks run. If a finding says that they might fail
        // or get no node, `doubtful_update` words that instead.
        if !fails_or_is_removed && let Some(effect) = self.doubtful_update(change) {
            return effect;
        }
        let effect = match impact {
            RestartImpact::Fails => {
                return RowEffect::new(EffectKind::Fails, "{will} restart and fail");
            }
            // `true` says that the stall is certain.
            RestartImpact::Stuck => return stalled_update(true),
            RestartImpact::GoesDown => return outage(),
            RestartImpact::RemovedFirst => {
                let effect = RowEffect::new(EffectKind::Downtime, "{will} restart with downtime,")
                    .because_of(RuleTopic::RemovedStack, "the deploy removes the stack first");
                let risk = if self.is_cut_off(change) { ", and might stop working" } else { "" };
                return effect.followed_by(risk);
            }
            RestartImpact::AlreadyDown => restart_with(", and {is} not running now"),
            // A service `is_cut_off` if a new finding says that its tasks will lack their clients or files. That adds
            // "and might stop working", here and below.
            RestartImpact::Unknown if self.is_cut_off(change) => {
                restart_with("").with_lasting_risk()
            }
            // No task is replaced, so there is no forecast.
            RestartImpact::Unknown => restart_with(&pace(spec, change)),
            RestartImpact::Proceeds(forecast) => match &forecast.effect {
                UpdateEffect::Reruns(_) => {
                    RowEffect::new(EffectKind::RunsAgain, "{will} run again")
                }
                UpdateEffect::Loses(downtime) if self.is_cut_off(change) => {
                    effect_of_downtime(downtime).with_lasting_risk()
                }
                UpdateEffect::Loses(downtime) => effect_of_downtime(downtime),
                _ if self.is_cut_off(change) => restart_with("").with_lasting_risk(),
                // The clients of a closed port lose the service for good, however smoothly its tasks are replaced.
                _ if self.closed_ports(change).is_some() => restart_with(""),
                UpdateEffect::Seamless => restart_with(" without downtime"),
                // No loss of requests is known. With `start-first`, that depends on when a new task counts as ready.
                UpdateEffect::Rolling if forecast.starts_first => {
                    self.start_first_effect(spec, restart_with(""))
                }
                UpdateEffect::Rolling => restart_with(&pace(spec, change)),
            },
        };
        // Add a clause such as "but 2 tasks cannot run" if the simulation leaves tasks without a node.
        self.with_failure(change, effect)
    }

    /// Returns the effect of a restart if a finding says that the new tasks might not work, or will not get a node.
    /// Returns `None` if there is no such finding, or if it is about nodes and the simulation can decide instead.
    ///
    /// The simulation assumes that new tasks work, and only runs if the nodes are known, so it can miss both problems.
    fn doubtful_update(&self, change: &Change) -> Option<RowEffect> {
        // Take the first finding that affects the verdict, and that is about the tasks of this service.
        let findings = self.review.status_findings().iter().filter(|it| it.weight.is_notable());
        let mut findings =
            findings.filter(|it| it.stage.stops == FailureScope::Tasks && it.service == change.key);
        let finding = findings.next()?;

        if !finding.is_of_placement() {
            // Its callers notice the restart even if the new tasks work.
            let forecast = self.forecast(change);
            let downtime = forecast.as_ref().and_then(UpdateForecast::downtime);
            let kind = downtime.map_or(EffectKind::Restarts, |it| effect_of_downtime(it).kind);
            let risk = if finding.only_damages_data() { "damage its data" } else { "fail" };
            return Some(RowEffect::new(kind, format!("{{will}} restart, and might {risk}")));
        }
        // With known nodes, the simulation already shows whether the tasks can be placed.
        if self.plan.is_some() {
            return None;
        }
        // The update waits for a node. The service is down meanwhile if no old task is left.
        let goes_down = finding.fails_deploy && self.stops_all_tasks_first(change);
        Some(if goes_down { outage() } else { stalled_update(finding.fails_deploy) })
    }

    /// Whether a new finding says that the tasks of a service will lack their clients or their files.
    fn is_cut_off(&self, change: &Change) -> bool {
        let mut findings = self.review.status_findings().iter().filter(|it| it.is_new());
        findings.any(|it| {
            it.service == change.key && rules::definition(it.rule).has(RuleTag::CutsServiceOff)
        })
    }

    /// Completes the `restart` of a service that starts each new task before it stops the old one.
    fn start_first_effect(&self, spec: &ServiceSpec, restart: RowEffect) -> RowEffect {
        let entrance = self.review.connections().entrances.of(spec);
        match entrance.has_health_check {
            _ if entrance.way == RequestPath::None => restart.followed_by(" without downtime"),
            Some(false) => restart
                .followed_by(", and requests might fail")
                .because("{it} {has} no health check"),
            _ => restart.followed_by(" without downtime if the image has a health check"),
        }
    }
}

/// Returns the effect of a restart that loses requests: either the whole service is down, or only some requests fail.
fn effect_of_downtime(downtime: &Downtime) -> RowEffect {
    let some_fail =
        RowEffect::new(EffectKind::FailedRequests, "{will} restart, and some requests {will} fail");
    match *downtime {
        Downtime::Whole(None) => {
            RowEffect::new(EffectKind::Downtime, "{will} restart with downtime")
        }
        Downtime::Whole(_) | Downtime::UntilRefresh(_) | Downtime::UntilRestartOf(_) => {
            RowEffect::new(EffectKind::Downtime, format!("{{will}} restart and be {downtime}"))
        }
        Downtime::OnEachNode(length) => some_fail.because(&format!(
            "a port in host mode closes for {} on each node",
            length.map_or("a while".to_owned(), format_duration)
        )),
        Downtime::PortMoves => {
            some_fail.because_of(RuleTopic::MovingPort, "a port in host mode moves to another node")
        }
        Downtime::StaleRoutes { refresh, is_default, .. } => {
            let condition = if is_default { " by default" } else { "" };
            some_fail.because(&format!(
                "Traefik refreshes only every {}{condition}",
                format_duration(refresh)
            ))
        }
        Downtime::RoutedPortChanges => {
            some_fail.because("Traefik uses the new port for the old tasks too")
        }
        Downtime::OldAddress(StaleCall { ref caller, ref lost }) => {
            let address = match lost {
                LostAddress::PortOf(server) => format!("port of {server}"),
                LostAddress::Name(name) => format!("name {name}"),
            };
            some_fail.followed_by(&format!(" while old tasks of {caller} call the old {address}"))
        }
        Downtime::Unready => some_fail.because("{it} {has} no health check"),
        Downtime::Partial(length) => {
            some_fail.followed_by(&format!(" for {}", format_duration(length)))
        }
    }
}

fn scaling(change: &Change) -> Option<RowEffect> {
    let (old, new) = words::scaling(change)?;
    Some(RowEffect::new(EffectKind::Scales, format!("{{will}} scale from {old} to {new}")))
}

/// Adds the new number of replicas to another effect, if the change has one.
fn with_scaling(change: &Change, effect: RowEffect) -> RowEffect {
    scaling(change).map(|it| RowEffect::both(&it, &effect)).unwrap_or(effect)
}

fn outage() -> RowEffect {
    RowEffect::new(EffectKind::GoesDown, "{will} go down in an update that cannot finish")
}

fn stalled_update(is_certain: bool) -> RowEffect {
    if is_certain {
        RowEffect::new(EffectKind::Stalls, "{will} start an update that cannot finish")
    } else {
        RowEffect::new(EffectKind::MightStall, "{will} start an update that might not finish")
    }
}

/// Returns the words for the number of tasks that restart together.
fn pace(spec: &ServiceSpec, change: &Change) -> String {
    let noun = if change.tasks.is_none() { "node" } else { "task" };
    match (parallelism(spec), change.replaced().zip(change.tasks)) {
        _ if spec.mode.is_job() || change.replaced() == Some(0) => String::new(),
        (_, Some((some, all))) if some < all && words::scaling(change).is_none() => {
            format!(" {some} of {}", format_count(all, "task"))
        }
        (0, _) => String::new(),
        (1, _) => format!(" one {noun} at a time"),
        (several, _) => format!(" {} at a time", format_count(several, noun)),
    }
}

/// Returns the effect "might restart" for a change whose outcome is unknown. It says what that depends on if it is a
/// variable with an unknown value, the nodes of the tasks, or an env file.
fn possible_restart(change: &Change) -> RowEffect {
    if !change.depends_on.is_empty() {
        let names: Vec<_> =
            words::deciding_variables(change).iter().map(|it| format!("`{it}`")).collect();
        let text = format!(
            "might restart, depending on the value of {}",
            join_abbreviated_with_or(&names)
        );
        return RowEffect::new(EffectKind::MightRestart, text);
    }

    // The placement constraints have changed, and it is not known where the tasks run.
    let may_move = change.fields.iter().any(|it| it.note == Some(FieldNote::MovesUnknown))
        || change.remarks.contains(&Remark::GlobalTasksUnknown);
    let condition = if may_move {
        " if a task is on a node that no longer matches"
    } else if change.fields.iter().any(|it| it.name == "env_file") {
        ", depending on an env file that could not be read"
    } else {
        ""
    };
    RowEffect::new(EffectKind::MightRestart, format!("might restart{condition}"))
}
