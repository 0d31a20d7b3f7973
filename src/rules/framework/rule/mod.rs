//! Defines [`Rule`], a constant with a rule's metadata and check function, and runs rules.

mod correction;
mod definition;
mod deployment;
mod draft;
mod group;
mod refusal;
mod subject;

pub(crate) use definition::{Impact, Stops, Traits};
pub use deployment::Deployment;
pub(crate) use deployment::SimulationView;
pub use group::{Group, Preset};
pub use subject::Subjects;

use std::fmt::Display;
use std::ops::Range;
use std::sync::{Arc, OnceLock};

use globset::GlobSet;
use swarm_plan_core::cluster;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::sentence::Sentence;
use swarm_plan_core::source::{Named, Place, SourceId, Sources, Span};
use swarm_plan_core::stack::exposure::Exposure;
use swarm_plan_core::stack::problem::Problem;
use swarm_plan_core::stack::unknown::UnknownValues;
use swarm_plan_core::stack::{File, Search, Service, Stack};
use swarm_plan_core::value::namespace::Namespace;

use crate::deploy_tools::command::SwarmSelection;
use crate::models::calls::{ServiceCall, ServiceCalls};
use crate::models::reach::known_name;
use crate::models::subject::step;
use crate::rules::framework::assumption::decide;
use crate::rules::framework::change::ChangeFacts;
use crate::rules::framework::collected::CollectedFindings;
use crate::rules::framework::diagnostic::{Diagnostic, Severity, Spot, docker_note};
use crate::rules::framework::edit::Site;
use crate::rules::framework::finding::{Finding, FindingOrigin};
use crate::rules::framework::found::{Found, MOST};
use crate::rules::framework::rule::draft::FindingOverrides;
use crate::rules::framework::rule::refusal::add_docker_notes;
use crate::rules::framework::suppression::Directive;
use swarm_plan_core::stack::fact::Fact;

/// A lint rule. Its documentation is the module comment of its file.
#[derive(Debug)]
pub struct Rule {
    /// The stable ID that settings and suppression comments use. The rule's file is named after it.
    pub id: &'static str,
    /// A one-line description for listings.
    pub summary: &'static str,
    pub group: Group,
    pub severity: Severity,
    pub preset: Preset,
    pub check: Check,
    /// The IDs of rules that were merged into this one. They remain valid as aliases.
    pub formerly: &'static [&'static str],
    /// The IDs of more specific rules. A finding of this rule is dropped if one of them reports the
    /// same span with at least the same severity.
    pub covered_by: &'static [&'static str],
    /// The style in which an editor shows the findings.
    pub mark: Mark,
    /// Whether the rule reports something that is missing, such as a health check. Most short
    /// examples trigger such a rule, so tests ignore it unless a fixture expects it.
    pub is_of_absence: bool,
}

impl Rule {
    /// Default values for struct update syntax: `Rule { id, check, ..Rule::USUAL }`.
    pub const USUAL: Self = Self {
        id: "",
        summary: "",
        group: Group::Style,
        severity: Severity::Info,
        preset: Preset::Default,
        check: Check::Several(&[]),
        formerly: &[],
        covered_by: &[],
        mark: Mark::Plain,
        is_of_absence: false,
    };
}

/// How an editor shows the text that a finding is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// No special style.
    Plain,
    /// Faded, because the text can be removed.
    Unnecessary,
    /// Struck through, because the text has a modern replacement.
    Deprecated,
}

/// A rule's check function. The variant determines its input, and the runner calls it once for each
/// item.
#[derive(Debug)]
pub enum Check {
    /// Runs for each problem from loading or converting the stack.
    Problem(fn(&Problem, &mut Findings)),
    /// Runs for each service.
    Service(fn(&Named<Service>, &Stack, &mut Findings)),
    /// Runs for each location that exposes a secret.
    Exposure(fn(&Exposure, &Stack, &mut Findings)),
    /// Runs once for the whole stack.
    Stack(fn(&Stack, &mut Findings)),
    /// Runs for each problem in the inventory.
    Inventory(fn(&cluster::Problem, &mut Findings)),
    /// Runs once for the stack on its cluster. Requires an inventory.
    Cluster(fn(&Deployment, &mut Findings)),
    /// Runs for each service on the cluster. Requires an inventory.
    Placement(fn(&Named<Service>, &Deployment, &mut Findings)),
    /// Runs once for the changes that the deploy makes. Requires the running state of the cluster.
    Change(fn(&Diff, &Deployment, &mut Findings)),
    /// Runs for each suppression comment, after all other rules.
    Suppression(fn(&Directive, &mut Findings)),
    /// Runs several independent checks.
    Several(&'static [Check]),
}

/// The settings of a rule other than its level.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// Patterns for names that the rule does not report.
    pub allow: GlobSet,
    /// Names that the rule requires.
    pub require: Vec<String>,
}

/// Collects the findings of one rule, and gives it access to its options and the source files.
#[derive(Debug)]
pub struct Findings<'a> {
    rule: &'static Rule,
    sources: &'a Sources,
    /// The stack files. Empty if the rule checks the inventory or suppression comments.
    files: &'a [File],
    options: &'a Options,
    /// The service that is being checked.
    service: Option<&'a str>,
    /// The problem that is being checked. Docker's error for it is added to each finding as a note.
    problem: Option<&'a Problem>,
    out: Sink<'a>,
    /// How the running check comes to its findings.
    origin: FindingOrigin,
    /// The number of findings that `out` listed before this rule started.
    before: usize,
    /// Whether the rule has reached its limit of listed findings.
    is_full: bool,
    /// The unknown values that the rule cannot report.
    unknown: Option<&'a UnknownValues>,
    /// The latest finding, if it was about such a value. Nobody reads it.
    discarded: Option<Diagnostic>,
    /// The stack and its table of calls, which the first rule that needs it fills.
    calls: Option<(&'a Stack, &'a OnceLock<ServiceCalls>)>,
    /// The simulation of the swarm, if the rule checks the stack on known nodes.
    pub(crate) simulation: Option<&'a dyn SimulationView>,
}

/// Where the findings of a rule go.
#[derive(Debug)]
enum Sink<'a> {
    Collected(&'a mut CollectedFindings),
    /// A program calls a check itself, and reads the findings without asking for them.
    Found(&'a mut Found),
}

impl Sink<'_> {
    fn len(&self) -> usize {
        match self {
            Self::Collected(it) => it.listed.len(),
            Self::Found(it) => it.listed().len(),
        }
    }

    fn settle(&mut self, from: usize) {
        match self {
            Self::Collected(it) => it.settle(from),
            Self::Found(it) => it.settle(from),
        }
    }

    /// Turns the caveats in the help of each finding from index `from` on into notes.
    fn finish_helps(&mut self, from: usize) {
        match self {
            Self::Collected(it) => {
                for finding in &mut it.listed[from..] {
                    debug_assert!(
                        finding.help.is_some() || finding.severity < Severity::Warning,
                        "`{}` reports an error or a warning without a help",
                        finding.rule
                    );
                    for caveat in finding.take_caveats() {
                        finding.essential_note(caveat);
                    }
                }
            }
            Self::Found(it) => {
                for diagnostic in &mut it.listed_mut()[from..] {
                    let caveats = diagnostic.take_caveats();
                    diagnostic.notes.extend(caveats);
                }
            }
        }
    }

    fn quote_docker(&mut self, error: impl Display) {
        match self {
            Self::Collected(it) => {
                if let Some(latest) = it.listed.last_mut() {
                    latest.quote_docker(error);
                }
            }
            Self::Found(it) => {
                if let Some(latest) = it.listed_mut().last_mut() {
                    latest.note(docker_note(error));
                }
            }
        }
    }

    fn push(&mut self, mut finding: Finding) -> &mut Diagnostic {
        let index = self.len();
        match self {
            Self::Collected(it) => {
                it.listed.push(finding);
                &mut it.listed[index]
            }
            Self::Found(it) => {
                decide(&mut finding, None, |_, level| Some(level));
                it.listed_mut().push(finding.diagnostic);
                &mut it.listed_mut()[index]
            }
        }
    }
}

impl<'a> Findings<'a> {
    pub fn of(
        rule: &'static Rule,
        sources: &'a Sources,
        options: &'a Options,
        out: &'a mut Found,
    ) -> Self {
        Self::new(rule, sources, options, Sink::Found(out))
    }

    /// Returns the swarm that a suggested command has to reach.
    pub(crate) fn swarm(&self) -> Arc<SwarmSelection> {
        match &self.out {
            Sink::Collected(it) => it.swarm.clone().unwrap_or_default(),
            Sink::Found(_) => Arc::default(),
        }
    }

    /// Returns what the deploy changes beyond its specs.
    pub(crate) fn change(&self) -> Arc<ChangeFacts> {
        match &self.out {
            Sink::Collected(it) => it.change.clone().unwrap_or_default(),
            Sink::Found(_) => Arc::default(),
        }
    }

    fn new(rule: &'static Rule, sources: &'a Sources, options: &'a Options, out: Sink<'a>) -> Self {
        let before = out.len();
        Self {
            rule,
            sources,
            files: &[],
            options,
            service: None,
            problem: None,
            out,
            origin: FindingOrigin::State,
            before,
            is_full: false,
            unknown: None,
            discarded: None,
            calls: None,
            simulation: None,
        }
    }

    /// Returns the ID of the running rule.
    pub fn rule(&self) -> &'static str {
        self.rule.id
    }

    /// Attaches the parsed stack files, which are needed to build fixes.
    fn with_files(mut self, stack: &'a Stack, calls: &'a OnceLock<ServiceCalls>) -> Self {
        self.calls = Some((stack, calls));
        self.files = &stack.files;
        self.unknown = (!self.rule.reads_written_text()).then_some(&stack.unknown_values);
        self
    }

    /// Whether the stack evidently runs as it is written.
    pub(crate) fn is_established(&self) -> bool {
        self.stack().is_some_and(|it| it.surroundings.is_established)
    }

    /// Returns the addresses that the services of the stack name.
    pub(crate) fn calls(&self) -> &'a [ServiceCall] {
        self.table().map_or(&[], ServiceCalls::all)
    }

    /// Returns the addresses that one service names.
    pub(crate) fn calls_of(&self, service: &Named<Service>) -> &'a [ServiceCall] {
        self.table().map_or(&[], |it| it.of(&service.name))
    }

    /// Returns the stack, unless the rule checks the inventory or suppression comments.
    pub(crate) fn stack(&self) -> Option<&'a Stack> {
        self.calls.map(|(stack, _)| stack)
    }

    fn table(&self) -> Option<&'a ServiceCalls> {
        self.calls
            .map(|(stack, calls)| calls.get_or_init(|| ServiceCalls::new(stack, self.sources)))
    }

    /// Returns the mapping entry or list item at `span` for building a fix with [`crate::rules::framework::edit`].
    /// The span must be that of a key or of a whole value.
    pub fn site(&self, span: Span) -> Option<Site<'a>> {
        self.top(span.source)?.find(span)
    }

    /// Returns the file's root node for building a fix, or `None` if the rule has reached its limit
    /// of findings or the file has YAML errors.
    pub fn top(&self, source: SourceId) -> Option<Site<'a>> {
        if self.is_full {
            return None;
        }
        let file = self.files.iter().find(|it| it.source == source)?;
        let is_valid = file.document.errors.is_empty() && file.document.duplicates.is_empty();
        is_valid.then(|| Site::top(source, &self.sources.get(source).text, &file.document.root))
    }

    /// Like [`Self::site`], but also works in files with YAML errors. Do not use the result for a
    /// fix.
    pub fn seen(&self, span: Span) -> Option<Site<'a>> {
        let file = self.files.iter().find(|it| it.source == span.source)?;
        let text = &self.sources.get(span.source).text;
        Site::top(span.source, text, &file.document.root).find(span)
    }

    /// Reports a finding, and returns it so that help, related locations and a fix can be added.
    ///
    /// A finding that points at an unknown value is discarded, because the rule saw only a stand-in.
    pub fn report(&mut self, at: impl Into<Spot>, message: impl Into<String>) -> &mut Diagnostic {
        self.draft().report(at, message)
    }

    /// Like [`Self::report`], for a finding about a call. Names the line if the host is in a config.
    pub(crate) fn report_call(
        &mut self,
        call: &ServiceCall,
        message: impl Into<String>,
    ) -> &mut Diagnostic {
        self.draft().report_call(call, message)
    }

    /// Like [`Self::report`], for a finding that follows from the known part of a value, such as the
    /// directory in `${DATA}/shop`.
    pub(crate) fn report_known_part(
        &mut self,
        at: impl Into<Spot>,
        message: impl Into<String>,
    ) -> &mut Diagnostic {
        self.draft().report_known_part(at, message)
    }

    /// Adds Docker's error to the finding that was just reported. Compact reports keep this note.
    pub(crate) fn quote_docker(&mut self, error: impl Display) {
        if self.discarded.is_none() {
            self.out.quote_docker(error);
        }
    }

    /// Records a finding with its `facts`, and with those of the service or problem that is being checked.
    fn add(&mut self, at: Spot, message: Sentence, facts: FindingOverrides) -> &mut Diagnostic {
        // Limiting the findings sorts them, so it waits until there are twice as many as are listed.
        if self.out.len() - self.before >= 2 * MOST {
            self.out.settle(self.before);
            self.is_full |= self.out.len() - self.before >= MOST;
        }

        let Rule { id, severity, .. } = *self.rule;
        let severity = facts.level.map_or(severity, |it| it.min(severity));
        let diagnostic = Diagnostic::new(id, severity, at.span, message.shortened());
        let mut finding = Finding::new(diagnostic);

        finding.subjects.extend(facts.subject);
        finding.assumptions = facts.assumptions;
        finding.route_faults = facts.route_faults;
        finding.level_if_added = facts.is_mild_unless_added.then_some(severity);
        finding.stated_stops = facts.stops;
        finding.removed_service = facts.removed_service;
        finding.shared_cause = facts.shared_cause;
        finding.losses = facts.losses;
        finding.doubt = facts.doubt;
        finding.is_typo = facts.is_typo;
        finding.named_services = self.services_named_in(finding.message());
        finding.origin = facts.origin.unwrap_or(self.origin);
        finding.service = self.service.map(str::to_owned);

        if let Some(Fact::ExternalMissing { name, .. }) = self.problem.map(|it| &it.fact) {
            finding.values = step(0, name);
        }
        if let Some(caveat) = facts.caveat {
            finding.essential_note(caveat);
        }
        if let Some(problem) = self.problem {
            add_docker_notes(problem, &mut finding);
        }

        self.discarded = None;
        let diagnostic = self.out.push(finding);
        if let Some(via) = at.via {
            diagnostic.related(via, "used here");
        }
        diagnostic
    }

    /// Returns the keys of the services that a message quotes, either as `db` or as `shop_db`.
    fn services_named_in(&self, message: &Sentence) -> Vec<String> {
        // Findings beyond the limit of the rule are only counted.
        let Some(stack) = self.stack().filter(|_| !self.is_full) else { return Vec::new() };
        let is_service = |name: &&str| stack.services.iter().any(|it| it.name.value == *name);

        let names = message.pieces().skip(1).step_by(2).filter_map(|name| {
            Some(name).filter(is_service).or_else(|| Namespace(known_name(stack)?).key_of(name))
        });
        names.map(str::to_owned).collect()
    }

    /// Returns the root node of each file for which [`Self::top`] has one.
    pub fn tops(&self) -> impl Iterator<Item = Site<'a>> {
        self.files.iter().filter_map(|it| self.top(it.source))
    }

    pub(crate) fn sources(&self) -> &'a Sources {
        self.sources
    }

    /// Returns the whole text of the file that contains `span`.
    pub fn whole_text(&self, span: Span) -> &'a str {
        &self.sources.get(span.source).text
    }

    /// Calls `check` on each item, then applies the limit of findings and finishes their helps.
    fn each<T>(&mut self, items: impl IntoIterator<Item = T>, check: impl Fn(T, &mut Self)) {
        items.into_iter().for_each(|it| check(it, self));
        self.out.settle(self.before);
        self.out.finish_helps(self.before);
    }

    /// Returns the span of a byte range within a value. See [`Search::place`].
    pub fn part(&self, value: &str, part: &Range<usize>, at: Place) -> Span {
        Search::default().place(value, part, at, self.whole_text(at.span))
    }

    /// Returns the source text of a span, without interpolating variables.
    pub fn text(&self, span: Span) -> &'a str {
        self.sources.get(span.source).text.get(span.range()).unwrap_or_default()
    }

    /// Returns whether the rule's `allow` option has any patterns.
    pub fn has_allowed(&self) -> bool {
        !self.options.allow.is_empty()
    }

    /// Returns the names in the rule's `require` option.
    pub fn required(&self) -> &'a [String] {
        &self.options.require
    }

    /// Returns whether a name matches the rule's `allow` option.
    pub fn allows(&self, name: &str) -> bool {
        self.options.allow.is_match(name)
    }
}

impl Rule {
    /// Returns the rule's checks in the order in which they run.
    pub fn checks(&self) -> &[Check] {
        match &self.check {
            Check::Several(checks) => checks,
            one => std::slice::from_ref(one),
        }
    }

    /// Whether the rule reads what is written in a file, and not the values that Docker gets.
    pub(crate) fn reads_written_text(&self) -> bool {
        match self.group {
            Group::Yaml
            | Group::Suppressions
            | Group::Inventory
            | Group::Style
            | Group::Variables => true,
            _ => self.checks().iter().any(|it| matches!(it, Check::Exposure(_))),
        }
    }

    /// Runs the rule's checks for a stack, its services, its problems and its exposed secrets.
    pub fn run(
        &'static self,
        stack: &Stack,
        sources: &Sources,
        options: &Options,
        out: &mut Found,
    ) {
        CollectedFindings::fill(out, |out| {
            self.run_with(stack, &OnceLock::new(), sources, options, out);
        });
    }

    /// Like [`Self::run`], with a table of calls that several rules share.
    pub(crate) fn run_with(
        &'static self,
        stack: &Stack,
        calls: &OnceLock<ServiceCalls>,
        sources: &Sources,
        options: &Options,
        out: &mut CollectedFindings,
    ) {
        let found = Findings::new(self, sources, options, Sink::Collected(out));
        let found = &mut found.with_files(stack, calls);

        for check in self.checks() {
            match check {
                Check::Problem(check) => {
                    found.each(&stack.problems, |problem, found| {
                        found.service = problem.service.as_deref();
                        found.problem = Some(problem);
                        check(problem, found);
                    });
                    found.problem = None;
                }
                Check::Exposure(check) => found.each(&stack.exposures, |exposure, found| {
                    found.service = exposure.service.as_deref();
                    check(exposure, stack, found);
                }),
                Check::Service(check) => found.each(&stack.services, |service, found| {
                    found.service = Some(service.name.value.as_str());
                    check(service, stack, found);
                }),
                Check::Stack(check) => {
                    found.service = None;
                    found.each([stack], check);
                }
                Check::Inventory(_)
                | Check::Cluster(_)
                | Check::Placement(_)
                | Check::Change(_)
                | Check::Suppression(_)
                | Check::Several(_) => {}
            }
        }
    }

    /// Runs the rule's checks for problems in the inventory.
    pub fn run_over_inventory(
        &'static self,
        problems: &[cluster::Problem],
        sources: &Sources,
        options: &Options,
        out: &mut Found,
    ) {
        CollectedFindings::fill(out, |out| self.check_inventory(problems, sources, options, out));
    }

    /// Like [`Self::run_over_inventory`], and keeps the facts of the findings.
    pub(crate) fn check_inventory(
        &'static self,
        problems: &[cluster::Problem],
        sources: &Sources,
        options: &Options,
        out: &mut CollectedFindings,
    ) {
        let found = &mut Findings::new(self, sources, options, Sink::Collected(out));
        for check in self.checks() {
            if let Check::Inventory(check) = check {
                found.each(problems, check);
            }
        }
    }

    /// Like [`Self::run_on`], with the simulation and the table of calls that all rules share.
    pub(crate) fn run_on_with(
        &'static self,
        deployment: &Deployment,
        simulation: Option<&dyn SimulationView>,
        calls: &OnceLock<ServiceCalls>,
        sources: &Sources,
        options: &Options,
        out: &mut CollectedFindings,
    ) {
        let found = Findings::new(self, sources, options, Sink::Collected(out));
        let found = &mut found.with_files(deployment.stack, calls);
        found.simulation = simulation;

        for check in self.checks() {
            match check {
                Check::Cluster(check) if deployment.diff.is_none() => {
                    found.service = None;
                    found.each([deployment], check);
                }
                Check::Change(check) => {
                    found.origin = FindingOrigin::Change;
                    found.each(deployment.diff, |diff, found| check(diff, deployment, found));
                    found.origin = FindingOrigin::State;
                }
                Check::Placement(check) if deployment.diff.is_none() => {
                    found.each(&deployment.stack.services, |service, found| {
                        found.service = Some(service.name.value.as_str());
                        check(service, deployment, found);
                    });
                }
                _ => {}
            }
        }
    }

    /// Runs the rule's checks for suppression comments.
    pub fn run_over(
        &'static self,
        directives: &[Directive],
        sources: &Sources,
        options: &Options,
        out: &mut Found,
    ) {
        CollectedFindings::fill(out, |out| self.check_comments(directives, sources, options, out));
    }

    /// Like [`Self::run_over`], and keeps the facts of the findings.
    pub(crate) fn check_comments(
        &'static self,
        directives: &[Directive],
        sources: &Sources,
        options: &Options,
        out: &mut CollectedFindings,
    ) {
        let found = &mut Findings::new(self, sources, options, Sink::Collected(out));
        for check in self.checks() {
            if let Check::Suppression(check) = check {
                found.each(directives, check);
            }
        }
    }
}
