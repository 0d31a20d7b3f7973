//! What a check function gets besides its input: a place to report findings, its options and the source files.

use std::fmt::Display;
use std::ops::Range;
use std::sync::{Arc, OnceLock};

use swarm_plan_core::sentence::Sentence;
use swarm_plan_core::source::{Files, Named, NoFiles, SourceId, Sources, Span, ValueLocation};
use swarm_plan_core::stack::problem::StackProblem;
use swarm_plan_core::stack::unknown::UnknownValues;
use swarm_plan_core::stack::{File, Search, Service, Stack};
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::calls::{ServiceCall, ServiceCalls};
use crate::behavior::proxy_networks::known_name;
use crate::deploy_tools::command::SwarmSelection;
use crate::rules::framework::acceptance::Acceptance;
use crate::rules::framework::change::ChangeFacts;
use crate::rules::framework::collected::CollectedFindings;
use crate::rules::framework::diagnostic::{Severity, Spot};
use crate::rules::framework::edit::YamlCursor;
use crate::rules::framework::finding::{Finding, FindingCause, FindingFact, FindingOrigin, Stated};
use crate::rules::framework::found::MOST;
use crate::rules::framework::rule::draft::FindingOverrides;
use crate::rules::framework::rule::refusal::add_docker_notes;
use crate::rules::framework::rule::{
    CheckedStack, Options, Rule, RuleTag, SimulationView, Surroundings,
};
use swarm_plan_core::stack::fact::StackProblemDetails;

/// The context of one running rule, which each check receives as `context`.
///
/// A check reports through it, and asks it for the rule's options, the source text and the [`YamlCursor`] for a fix.
/// The list of findings is in `out`.
///
/// `context.report(place, message).help(…)` reports the usual finding of the rule. Start with [`Self::draft`] instead
/// if this case is milder or less certain, or has a subject or a cause of its own.
#[derive(Debug)]
pub struct RuleContext<'a> {
    rule: &'static str,
    tags: &'static [RuleTag],
    /// The inputs of the deploy besides the stack files.
    pub(crate) surroundings: Surroundings<'a>,
    /// The usual severity of the rule.
    severity: Severity,
    sources: &'a Sources,
    /// The stack files. Empty if the rule checks the inventory or suppression comments.
    stack_files: &'a [File],
    options: &'a Options,
    /// The service that is being checked.
    pub service: Option<&'a str>,
    /// The problem that is being checked. Docker's error for it is added to each finding as a note.
    pub problem: Option<&'a StackProblem>,
    pub out: CollectedFindings,
    /// How the running check comes to its findings.
    pub origin: FindingOrigin,
    /// The number of findings that `out` listed before this rule started.
    before: usize,
    /// Whether the rule has reached its limit of listed findings.
    pub is_full: bool,
    /// The unknown values that the rule cannot report.
    unknown: Option<&'a UnknownValues>,
    /// The latest finding, if it was about such a value. Nobody reads it.
    discarded: Option<Finding<Stated>>,
    /// The stack and its table of calls, which the first rule that needs it fills.
    calls: Option<(&'a Stack, &'a OnceLock<ServiceCalls>)>,
    /// The simulation of the swarm, if the rule checks the stack on known nodes.
    pub simulation: Option<&'a dyn SimulationView>,
}

impl<'a> RuleContext<'a> {
    /// Returns the swarm that a suggested command has to reach.
    pub fn swarm_selection(&self) -> Arc<SwarmSelection> {
        self.out.swarm.clone().unwrap_or_default()
    }

    /// Returns what the deploy changes beyond its specs.
    pub(crate) fn change_facts(&self) -> Arc<ChangeFacts> {
        self.out.change.clone().unwrap_or_default()
    }

    /// Starts a run of `rule`, whose findings are added to `out`.
    ///
    /// `out` can already have the findings of other rules. `before` marks where those of this rule start, since the
    /// limit on findings is for each rule. The caller adds the stack files, the service and the simulation if the check
    /// has them.
    pub fn new(
        rule: &Rule,
        sources: &'a Sources,
        options: &'a Options,
        out: CollectedFindings,
    ) -> Self {
        let before = out.listed.len();
        Self {
            rule: rule.id,
            tags: rule.tags,
            surroundings: Surroundings::default(),
            severity: rule.severity,
            sources,
            stack_files: &[],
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
        self.rule
    }

    /// Attaches the stack, whose parsed files are needed to build fixes.
    pub(super) fn with_stack(mut self, rule: &Rule, input: CheckedStack<'a>) -> Self {
        let CheckedStack { stack, calls, surroundings, .. } = input;
        self.surroundings = surroundings;
        self.calls = Some((stack, calls));
        self.stack_files = &stack.files;
        self.unknown = (!rule.reads_written_text()).then_some(&stack.unknown_values);
        self
    }

    /// Returns the files around the stack, for a rule with the tag [`RuleTag::ReadsFiles`]. There are none if the question
    /// needs no files. A check of one service should read only the files of that service.
    pub(crate) fn files(&self) -> &'a dyn Files {
        debug_assert!(
            self.tags.contains(&RuleTag::ReadsFiles),
            "`{}` needs the tag `ReadsFiles`, or the hook misses an edit of the file",
            self.rule
        );
        self.surroundings.files.unwrap_or(&NoFiles)
    }

    /// Whether the stack evidently runs as it is written.
    pub(crate) fn is_established(&self) -> bool {
        self.stack().is_some_and(|it| it.context.is_established)
    }

    /// Returns the addresses that the services of the stack name.
    pub fn calls(&self) -> &'a [ServiceCall] {
        self.table().map_or(&[], ServiceCalls::all)
    }

    /// Returns the addresses that one service names.
    pub fn calls_of(&self, service: &Named<Service>) -> &'a [ServiceCall] {
        self.table().map_or(&[], |it| it.of(&service.name))
    }

    /// Returns the stack, unless the rule checks the inventory or suppression comments.
    pub fn stack(&self) -> Option<&'a Stack> {
        self.calls.map(|(stack, _)| stack)
    }

    fn table(&self) -> Option<&'a ServiceCalls> {
        self.calls
            .map(|(stack, calls)| calls.get_or_init(|| ServiceCalls::new(stack, self.sources)))
    }

    /// Returns the mapping entry or list item at `span` for building a fix with [`crate::rules::framework::edit`].
    /// The span must be that of a key or of a whole value.
    pub(crate) fn editable_entry_at(&self, span: Span) -> Option<YamlCursor<'a>> {
        self.top(span.source)?.find(span)
    }

    /// Like [`Self::editable_entry_at`], for a fix that writes a part of the loaded value back. Returns `None` if the
    /// text has a `$`, because the fix would replace `${TOKEN}` with its value, and `$$` with `$`.
    pub(crate) fn literal_entry_at(&self, span: Span) -> Option<YamlCursor<'a>> {
        self.editable_entry_at(span).filter(|_| !self.text(span).contains('$'))
    }

    /// Returns the file's root node for building a fix, or `None` if the rule has reached its limit
    /// of findings or the file has YAML errors.
    pub fn top(&self, source: SourceId) -> Option<YamlCursor<'a>> {
        if self.is_full {
            return None;
        }
        let file = self.stack_files.iter().find(|it| it.source == source)?;
        let is_valid = file.document.errors.is_empty() && file.document.duplicates.is_empty();
        is_valid
            .then(|| YamlCursor::top(source, &self.sources.get(source).text, &file.document.root))
    }

    /// Like [`Self::editable_entry_at`], but also works in files with YAML errors. Do not use the result for a
    /// fix.
    pub(crate) fn readonly_entry_at(&self, span: Span) -> Option<YamlCursor<'a>> {
        let file = self.stack_files.iter().find(|it| it.source == span.source)?;
        let text = &self.sources.get(span.source).text;
        YamlCursor::top(span.source, text, &file.document.root).find(span)
    }

    /// Reports a finding, and returns it so that help, related locations and a fix can be added.
    ///
    /// A finding that points at an unknown value is discarded, because the rule saw only a stand-in.
    pub fn report(
        &mut self,
        at: impl Into<Spot>,
        message: impl Into<String>,
    ) -> &mut Finding<Stated> {
        self.draft().report(at, message)
    }

    /// Like [`Self::report`], for a finding about a call. Names the line if the host is in a config.
    pub(crate) fn report_call(
        &mut self,
        call: &ServiceCall,
        message: impl Into<String>,
    ) -> &mut Finding<Stated> {
        self.draft().report_call(call, message)
    }

    /// Like [`Self::report`], for a finding that follows from the known part of a value, such as the
    /// directory in `${DATA}/shop`.
    pub(crate) fn report_known_part(
        &mut self,
        at: impl Into<Spot>,
        message: impl Into<String>,
    ) -> &mut Finding<Stated> {
        self.draft().report_known_part(at, message)
    }

    /// Adds Docker's error to the finding that was just reported. Compact reports keep this note.
    pub(crate) fn quote_docker(&mut self, error: impl Display) {
        if self.discarded.is_none()
            && let Some(latest) = self.out.listed.last_mut()
        {
            latest.quote_docker(error);
        }
    }

    /// Like [`Self::add`], but discards a finding that points at an unknown value.
    pub(super) fn add_if_known(
        &mut self,
        at: Spot,
        message: Sentence,
        facts: FindingOverrides,
    ) -> &mut Finding<Stated> {
        // The loader keeps only the problems that no value resolves.
        if self.problem.is_none() && self.unknown.is_some_and(|it| it.touches(at.span)) {
            let discarded = Finding::new(self.rule, self.severity, at.span, message.shortened());
            return self.discarded.insert(discarded);
        }
        self.add(at, message, facts)
    }

    /// Records a finding, and returns it so that the rule can add help and a fix.
    ///
    /// `overrides` holds what the rule has stated on its draft. The service and the loader's problem that are being
    /// checked are filled in here, so that no rule has to repeat them.
    pub(super) fn add(
        &mut self,
        at: Spot,
        message: Sentence,
        overrides: FindingOverrides,
    ) -> &mut Finding<Stated> {
        // A rule lists at most `MOST` findings, and the rest are only counted. Applying that limit sorts them, so
        // it waits until there are twice as many. Once the rule `is_full`, it can skip the work of building fixes.
        if self.out.listed.len() - self.before >= 2 * MOST {
            self.out.settle(self.before);
            self.is_full |= self.out.listed.len() - self.before >= MOST;
        }

        let Self { rule, severity, .. } = *self;
        // A draft can only lower the rule's level.
        let severity = overrides.level.map_or(severity, |it| it.min(severity));
        let mut finding = Finding::new(rule, severity, at.span, message.shortened());

        finding.subjects.extend(overrides.subject);
        finding.assumptions = overrides.assumptions;
        finding.add_facts(overrides.cause.map(FindingFact::Cause));
        finding.add_facts(overrides.facts);
        finding.stage =
            Stated { stops: overrides.stops, is_mild_unless_added: overrides.is_mild_unless_added };
        // These are what an ignore comment must name to accept a change, such as `17` for a new major version.
        finding.acceptance = Acceptance::Keys(overrides.losses);
        finding.origin = overrides.origin.unwrap_or(self.origin);
        finding.service = self.service.map(str::to_owned);

        // Stacks that share a file can lack different external objects. The name keeps their findings apart.
        if let Some(StackProblemDetails::ExternalMissing { name, .. }) =
            self.problem.map(|it| &it.fact)
        {
            finding.set_cause(FindingCause::MissingObject(name.clone()));
        }
        if let Some(caveat) = overrides.caveat {
            finding.essential_note(caveat);
        }
        if let Some(problem) = self.problem {
            add_docker_notes(problem, &mut finding);
        }

        // A value from an alias is reported at its anchor, so show the alias too.
        if let Some(via) = at.via {
            finding.related(via, "used here");
        }

        // `quote_docker` does nothing while `discarded` is set. Clear it, so that a quote goes to this finding.
        self.discarded = None;
        let index = self.out.listed.len();
        self.out.listed.push(finding);
        &mut self.out.listed[index]
    }

    /// Returns the root node of each file for which [`Self::top`] has one.
    pub(crate) fn tops(&self) -> impl Iterator<Item = YamlCursor<'a>> {
        self.stack_files.iter().filter_map(|it| self.top(it.source))
    }

    pub fn sources(&self) -> &'a Sources {
        self.sources
    }

    /// Returns the whole text of the file that contains `span`.
    pub fn whole_text(&self, span: Span) -> &'a str {
        &self.sources.get(span.source).text
    }

    /// Calls `check` on each item, then applies the limit of findings and finishes their helps.
    pub(super) fn each<T>(
        &mut self,
        items: impl IntoIterator<Item = T>,
        check: impl Fn(T, &mut Self),
    ) {
        items.into_iter().for_each(|it| check(it, self));
        self.out.settle(self.before);
        self.finish();
    }

    /// Completes the findings that a check has reported.
    pub fn finish(&mut self) {
        // Findings beyond the limit of the rule are only counted.
        let stack = self.stack().filter(|_| !self.is_full);
        for finding in &mut self.out.listed[self.before..] {
            debug_assert!(
                finding.has_help() || finding.severity < Severity::Warning,
                "`{}` reports an error or a warning without a help",
                finding.rule
            );
            finding.put_caveats_last();
            finding.names_service = stack.is_some_and(|it| names_service(finding, it));
        }
    }

    /// Returns the span of a byte range within a value. See [`Search::place`].
    pub fn part(&self, value: &str, part: &Range<usize>, at: ValueLocation) -> Span {
        Search::default().place(value, part, at, self.whole_text(at.span))
    }

    /// Narrows the `place` of a value with an unknown part to the known `evidence` for a finding, such as `localhost` in
    /// `http://localhost:${PORT}`, so that [`Self::report`] keeps the finding.
    ///
    /// Returns `place` itself if the value is known, or if `evidence` is not written in its known part.
    pub(crate) fn known_part(&self, place: ValueLocation, evidence: &str) -> ValueLocation {
        let Some(unknown) = self.unknown.filter(|it| it.touches(place.span)) else { return place };
        let found = self.text(place.span).match_indices(evidence).filter(|_| !evidence.is_empty());
        let mut spans = found.map(|(at, _)| place.span.part(at, at + evidence.len()));
        spans.find(|it| !unknown.touches(*it)).map_or(place, |span| ValueLocation { span, ..place })
    }

    /// Returns the source text of a span, without interpolating variables.
    pub fn text(&self, span: Span) -> &'a str {
        self.sources.get(span.source).text.get(span.range()).unwrap_or_default()
    }

    /// Returns whether the rule's `allow` option has any patterns.
    pub(crate) fn has_allowed(&self) -> bool {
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

/// Whether the message of a finding has the name of its service, either as `db` or as `shop_db`.
fn names_service(finding: &Finding<Stated>, stack: &Stack) -> bool {
    let Some(key) = &finding.service else { return false };
    let has = |name: &str| finding.message.contains(&format!("`{name}`"));
    (has(key) && stack.service(key).is_some())
        || known_name(stack).is_some_and(|it| has(&Namespace(it).qualify(key)))
}
