//! The output of `diff` for several stacks. The JSON types and their comments generate
//! `schemas/diffs.schema.json`.

use std::io::{self, Write as _};

use indexmap::IndexMap;
use serde::Serialize;
use serde_json::Value;
use termcolor::{Buffer, ColorSpec, WriteColor};

use crate::analysis::not_checked::NotChecked;
use crate::deployers::command::{Command, SwarmSelection};
use crate::output::changes::answer::{Answer, Row};
use crate::output::changes::document::{Document as StackDocument, Undeclared};
use crate::output::changes::human::{self, wrap};
use crate::output::changes::markdown::{self, PlanText, fold};
use crate::output::changes::value::SecretFilter;
use crate::output::changes::{Comparison, Review, Reviewed, View, together};
use crate::output::markdown::{Comment, code, plain, with_code};
use crate::output::plan::problems;
use crate::output::plan::{causes, nowhere};
#[cfg(test)]
use crate::output::schema;
use swarm_plan_core::plural::count;

use crate::output::signs::Sign;
use crate::output::text::{few, listed, padded};
use crate::output::{About, PlanFormat, escaped, not_checked};
use crate::secrecy::escape::write_json;

/// The stacks of one comparison.
pub struct Overview<'a> {
    pub stacks: &'a [StackChange],
}

/// The result of comparing one stack.
pub struct StackChange {
    about: About,
    label: String,
    state: State,
    sign: Sign,
    /// The one-line summary that follows its name.
    verdict: String,
    /// The complete report for this stack alone, in the requested format.
    report: Vec<u8>,
    /// The details that the overview can print below the stack's summary line. `None` for JSON and HTML.
    details: Option<Box<Details>>,
    /// Whether Docker refuses the deploy, or a part of it.
    is_refused: bool,
    /// Whether its problems are older than the change, so that it takes one line.
    is_untouched: bool,
    /// The services that still run, if the stack was removed from the repository.
    left: Vec<String>,
    not_checked: NotChecked,
}

/// The report of a stack without its verdict and its gaps.
struct Details {
    answer: Answer,
    /// The problems of its plan for a terminal, and its plan for a comment.
    problems: Vec<u8>,
    plan: PlanText,
}

/// The details of one stack, or of several that share a changed file.
struct Section<'a> {
    stacks: Vec<&'a StackChange>,
    details: Vec<&'a Details>,
}

impl Section<'_> {
    fn title(&self) -> String {
        listed(&self.stacks.iter().map(|it| it.title()).collect::<Vec<_>>())
    }

    fn answer(&self) -> Answer {
        let others: Vec<_> = self.details[1..].iter().map(|it| &it.answer).collect();
        together::join(&self.details[0].answer, &others)
    }

    fn markdown(&self, view: View) -> io::Result<String> {
        let plans: Vec<_> = self.details.iter().map(|it| &it.plan).collect();
        let mut comment = Comment::default();
        markdown::body(&self.answer(), &plans, view, &mut comment)?;
        Ok(comment.into_text())
    }

    fn human(&self, view: View, has_colors: bool) -> io::Result<Vec<u8>> {
        let mut out = if has_colors { Buffer::ansi() } else { Buffer::no_color() };
        human::body(&self.answer(), view, &mut out)?;
        self.details.iter().try_for_each(|it| out.write_all(&it.problems))?;
        Ok(out.into_inner())
    }
}

/// The effect of the change on a stack.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
enum State {
    /// Docker refuses the stack file.
    Refused,
    /// The deploy fails, or some tasks cannot run after it.
    Fails,
    Changed,
    New,
    /// No file deploys it any more, but it still runs.
    Gone,
    Unchanged,
}

impl State {
    /// Returns the label for text output.
    fn word(self) -> &'static str {
        match self {
            Self::Refused => "refused",
            Self::Fails => "fails",
            Self::Changed => "changes",
            Self::New => "new",
            Self::Gone => "gone",
            Self::Unchanged => "same",
        }
    }
}

impl StackChange {
    /// Renders the comparison of one stack in the given format.
    pub fn compared(
        about: About,
        is_new: bool,
        it: &Comparison,
        how: (PlanFormat, View),
        out: Buffer,
    ) -> io::Result<Self> {
        Self::reviewed(
            about,
            is_new,
            &Reviewed { comparison: *it, review: &Review::default() },
            how,
            out,
        )
    }

    /// Like [`Self::compared`], but includes the findings that the change introduces.
    pub(crate) fn reviewed(
        about: About,
        is_new: bool,
        it: &Reviewed,
        (format, view): (PlanFormat, View),
        mut out: Buffer,
    ) -> io::Result<Self> {
        let veil = SecretFilter::of(it.hidden);
        let document = StackDocument::of(it, &veil);
        let answer = Answer::new(it, &document, &veil, true);
        let state = match (answer.sign != Sign::Fails, is_new, document.summary.changes) {
            (false, _, _) => State::Fails,
            (true, true, _) => State::New,
            (true, false, true) => State::Changed,
            (true, false, false) => State::Unchanged,
        };
        let sign = match state {
            State::Fails => Sign::Fails,
            _ if answer.sign == Sign::Risk => Sign::Risk,
            State::New => Sign::Create,
            _ if answer.changes.iter().any(|it| it.sign == Sign::Restart) => Sign::Restart,
            _ => Sign::Update,
        };
        it.show(format, view, &mut out)?;
        let report = out.as_slice().to_vec();
        out.clear();
        let mut verdict = answer.verdict.clone();
        let is_untouched = it.review.is_untouched && answer.sign != Sign::Works;
        let plan = it.plan.filter(|_| answer.halt.is_empty());
        if format == PlanFormat::Human || is_untouched {
            // The row says why a stack without changes can fail.
            let causes = plan.map(causes).unwrap_or_default();
            verdict.extend(causes.iter().flat_map(|it| ["; ", it.2.as_str()]));
        }
        if is_untouched {
            verdict = untouched(it, &answer, &verdict);
        }
        let not_checked = answer.not_checked.clone();
        let details = match format {
            PlanFormat::Markdown => {
                let plan = PlanText::of(&answer, it.plan, view)?;
                Some(Details { answer, problems: Vec::new(), plan })
            }
            PlanFormat::Human => {
                if let Some(plan) = plan.filter(|it| !it.pending.is_empty()) {
                    problems(plan, &answer.swarm, &mut out)?;
                }
                Some(Details { answer, problems: out.into_inner(), plan: PlanText::default() })
            }
            PlanFormat::Json | PlanFormat::Html => None,
        };
        Ok(Self {
            label: about.name.clone(),
            about,
            state,
            sign,
            verdict,
            report,
            details: details.map(Box::new),
            is_refused: state == State::Fails && it.is_refused(),
            is_untouched,
            left: Vec::new(),
            not_checked,
        })
    }

    /// Like [`Self::refused`], with the finding that says why. The stack `is_untouched` if its files have not changed.
    pub(crate) fn refused_for(about: About, finding: &str, is_untouched: bool) -> Self {
        let verdict = format!("Docker refuses the file: {finding}");
        Self { is_untouched, ..Self::without_details(about, State::Refused, verdict, Vec::new()) }
    }

    /// Creates the entry for a stack that Docker refuses before it changes anything.
    pub fn refused(about: About) -> Self {
        let verdict = "Docker refuses the file and changes nothing".to_owned();
        Self::without_details(about, State::Refused, verdict, Vec::new())
    }

    /// Creates the entry for a stack that no file deploys any more. `left` names its services.
    pub fn gone(about: About, left: Vec<String>) -> Self {
        Self::gone_from(SwarmSelection::DEFAULT, about, left)
    }

    /// Like [`Self::gone`], with a command that reaches `swarm`.
    pub(crate) fn gone_from(swarm: &SwarmSelection, about: About, left: Vec<String>) -> Self {
        let removal = Command::docker(swarm, "stack rm").argument(&about.name);
        let verdict = format!("no file deploys it; it runs until `{removal}`");
        Self::without_details(about, State::Gone, verdict, left)
    }

    /// Like [`Self::gone`], for a stack whose name another deploy may have.
    pub(crate) fn gone_without_name(about: About, left: Vec<String>) -> Self {
        let verdict = "no file deploys it; if it was deployed, it keeps running".to_owned();
        Self::without_details(about, State::Gone, verdict, left)
    }

    /// Creates the entry for a stack without changes or concerns, if its report is not shown.
    pub(crate) fn same(about: About) -> Self {
        let verdict = "no changes".to_owned();
        Self {
            sign: Sign::Update,
            ..Self::without_details(about, State::Unchanged, verdict, Vec::new())
        }
    }

    fn without_details(about: About, state: State, verdict: String, left: Vec<String>) -> Self {
        let sign = if state == State::Gone { Sign::Risk } else { Sign::Fails };
        Self {
            label: about.name.clone(),
            about,
            state,
            sign,
            verdict,
            report: Vec::new(),
            details: None,
            is_refused: state == State::Refused,
            is_untouched: false,
            left,
            not_checked: NotChecked::default(),
        }
    }

    /// Adds the gaps of the whole change.
    pub(crate) fn add_gaps(&mut self, gaps: &NotChecked) {
        self.not_checked.extend(gaps);
    }

    /// Sets the label, which is the name of the stack until then.
    pub(crate) fn labeled(self, label: String) -> Self {
        Self { label, ..self }
    }

    pub fn is_gone(&self) -> bool {
        self.state == State::Gone
    }

    /// Whether nothing changes, and nothing needs attention.
    fn is_unremarkable(&self) -> bool {
        self.state == State::Unchanged && self.sign != Sign::Risk
    }

    /// Whether the overview has only a line for the stack, however few others change.
    fn is_brief(&self, view: View) -> bool {
        self.is_untouched && !(view.unchanged && view.placement)
    }

    /// Returns a heading with the name and the files of the stack.
    fn title(&self) -> String {
        if self.label != self.about.name {
            return self.label.clone();
        }
        format!("{} ({})", self.about.name, self.about.files.join(", "))
    }
}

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
    /// Stacks that run and that no file of the repository has. Only if `diff --live` compares the
    /// whole swarm.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    undeclared: Vec<Undeclared<'a>>,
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
    state: State,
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

/// Returns the line of a stack that has a problem, although the change does not touch it.
fn untouched(it: &Reviewed, answer: &Answer, verdict: &str) -> String {
    let is_refused = |row: &&Row| row.sign == Sign::Fails;
    let refusal = answer.rows().find(is_refused).map(|it| format!("{}: {}", it.name, it.text));
    let finding = || {
        let mut all = answer.findings.iter().chain(&it.review.concerns);
        let worst = all.find(|finding| finding.breaks || it.succeeds())?;
        Some(format!("{} ({}:{})", worst.message, worst.path, worst.line))
    };
    let rest = || verdict.trim_start_matches("no changes").trim_start_matches([',', ';', ' ']);
    let pending = || {
        let (plan, first) = it.plan.and_then(|plan| Some((plan, plan.pending.first()?)))?;
        Some(format!(
            "a task of {} cannot run: {}",
            plan.services[first.service].name,
            nowhere(plan, first)
        ))
    };
    let problem = refusal.or_else(pending).or_else(finding).unwrap_or_else(|| rest().to_owned());
    if problem.is_empty() { "see `--show all`".to_owned() } else { problem }
}

/// Writes a sign and a bold line.
fn headline(sign: Sign, text: &str, view: View, out: &mut dyn WriteColor) -> io::Result<()> {
    sign.write(out)?;
    out.set_color(ColorSpec::new().set_bold(true))?;
    write!(out, " {}", wrap(&escaped(text), 2, 2, view.width))?;
    out.reset()?;
    writeln!(out)
}

fn needs(stacks: usize) -> String {
    format!("{stacks} {}", if stacks == 1 { "needs" } else { "need" })
}

/// Returns the stacks that get a line, each with the labels that it stands for. A file that Docker refuses shows its
/// finding once, however many stacks use it.
fn with_labels<'a>(stacks: &[&'a StackChange]) -> Vec<(&'a StackChange, String)> {
    let mut lines: IndexMap<_, Vec<&StackChange>> = IndexMap::new();
    for (at, it) in stacks.iter().enumerate() {
        lines
            .entry((&it.verdict, (it.state != State::Refused).then_some(at)))
            .or_default()
            .push(it);
    }
    let labels = |all: &[&StackChange]| few(&all.iter().map(|it| &it.label).collect::<Vec<_>>());
    lines.into_values().map(|it| (it[0], labels(&it))).collect()
}

/// Longer labels do not widen their column.
const LONGEST_LABEL: usize = 40;

/// With more sections than this, the details are shown only on request.
const MAX_DETAILED: usize = 3;

impl Overview<'_> {
    /// Writes a line for each stack that changes, and the details of a few.
    pub fn write(
        &self,
        format: PlanFormat,
        view: View,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        match format {
            PlanFormat::Json => self.json_of_swarm(&[], out),
            PlanFormat::Markdown => self.markdown(view, out),
            PlanFormat::Html => {
                let changed = self.remarkable().into_iter();
                let stacks = changed.map(|it| {
                    let page = if it.is_brief(view) { &[] } else { &it.report[..] };
                    (it.sign, it.title(), it.verdict.as_str(), page)
                });
                super::html::write_several(self.whole_verdict(), stacks, &self.not_checked(), out)
            }
            PlanFormat::Human => self.human(view, out),
        }
    }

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
            label: &stack.label,
            state: stack.state,
            left: (stack.left.iter())
                .map(|name| OrphanedService { object: "service", name, outcome: "left" })
                .collect(),
            diff: serde_json::from_slice(&stack.report).unwrap_or_default(),
        });
        let version = env!("CARGO_PKG_VERSION");
        let stacks = entries.collect();
        let undeclared = Undeclared::all(undeclared);
        let not_checked = self.not_checked();
        let standalone_services = standalone.iter().map(String::as_str).collect();
        write_json(
            out,
            &Document {
                schema: SCHEMA,
                version,
                stacks,
                not_checked,
                undeclared,
                standalone_services,
            },
        )?;
        writeln!(out)
    }

    fn not_checked(&self) -> NotChecked {
        self.stacks.iter().map(|it| &it.not_checked).collect()
    }

    /// The stacks that change or need attention, the worst first.
    fn remarkable(&self) -> Vec<&StackChange> {
        let mut stacks: Vec<_> = self.stacks.iter().filter(|it| !it.is_unremarkable()).collect();
        stacks.sort_by_key(|it| (it.is_untouched, it.state));
        stacks
    }

    /// The stacks that the change touches, the worst first.
    fn changed(&self) -> Vec<&StackChange> {
        self.remarkable().into_iter().filter(|it| !it.is_untouched).collect()
    }

    /// Returns the sign and the line that all untouched stacks with a problem share.
    fn untouched(&self) -> Option<(Sign, String)> {
        let stacks: Vec<_> = self.remarkable().into_iter().filter(|it| it.is_untouched).collect();
        let worst = stacks.first()?;
        let lines = with_labels(&stacks);
        let (shown, others) = lines.split_at(lines.len().min(MAX_DETAILED));
        let mut parts: Vec<_> =
            shown.iter().map(|(it, labels)| format!("{labels}: {}", it.verdict)).collect();
        let names: Vec<_> = others.iter().map(|it| &it.1).collect();
        parts.extend((!names.is_empty()).then(|| format!("also {}", few(&names))));
        let text = parts.join("; ");
        Some(if worst.state <= State::Fails {
            (
                Sign::Fails,
                format!("untouched, but failing this command without `--changed`: {text}"),
            )
        } else {
            (Sign::Risk, format!("untouched, but at risk: {text}"))
        })
    }

    /// Returns the details of the stacks that change. Stacks that share a changed file share a section.
    fn sections(&self, view: View) -> Vec<Section<'_>> {
        let mut sections: Vec<Section> = Vec::new();
        for stack in self.remarkable().into_iter().filter(|it| !it.is_brief(view)) {
            let Some(details) = stack.details.as_deref() else { continue };
            let fits = |section: &&mut Section| {
                section.stacks.iter().zip(&section.details).any(|(other, its)| {
                    other.about.files.iter().any(|it| stack.about.files.contains(it))
                        && together::overlap(&its.answer, &details.answer)
                })
            };
            if let Some(section) = sections.iter_mut().find(fits) {
                section.stacks.push(stack);
                section.details.push(details);
            } else {
                sections.push(Section { stacks: vec![stack], details: vec![details] });
            }
        }
        sections
    }

    /// Returns the first line of the report, and its sign.
    fn verdict(&self) -> (Sign, String) {
        let all = count(self.stacks.len(), "stack");
        let changed = self.changed();
        let number = |has: fn(&StackChange) -> bool| changed.iter().filter(|it| has(it)).count();
        let refused = number(|it| it.is_refused);
        let fails = number(|it| it.state <= State::Fails);
        let working = number(|it| it.state != State::Unchanged) - fails;
        let is_doubtful = changed.iter().any(|it| it.sign == Sign::Risk);
        let lost = self.not_checked().lost_clause();
        let sign = if is_doubtful || !lost.is_empty() { Sign::Risk } else { Sign::Works };
        match (fails, working) {
            (0, 0) if is_doubtful => {
                (sign, format!("no changes in {all}, but {} attention", needs(changed.len())))
            }
            (0, 0) => (sign, format!("no changes in {all}{lost}")),
            (0, _) => (sign, format!("changes in {working} of {all}{lost}")),
            _ => {
                let parts = [
                    (refused, "cannot be deployed"),
                    (fails - refused, "would fail after the deploy"),
                    (working, if working == 1 { "has changes" } else { "have changes" }),
                ];
                let parts = parts.into_iter().filter(|it| it.0 > 0).enumerate();
                let parts = parts.map(|(at, (number, what))| match (at, self.stacks) {
                    (_, [only]) => format!("{} {what}", only.label),
                    (0, _) => format!("{number} of {all} {what}"),
                    _ => format!("{} {what}", count(number, "other")),
                });
                (Sign::Fails, parts.collect::<Vec<_>>().join(", "))
            }
        }
    }

    /// Like [`Self::verdict`], but an untouched stack can make the sign worse.
    fn whole_verdict(&self) -> (Sign, String) {
        match (self.verdict(), self.untouched()) {
            ((sign, text), Some((Sign::Fails, _))) if sign != Sign::Fails => {
                (Sign::Fails, text + "; an untouched stack fails")
            }
            ((Sign::Works, text), Some(_)) => {
                (Sign::Risk, text + "; an untouched stack is at risk")
            }
            (verdict, _) => verdict,
        }
    }

    fn markdown(&self, view: View, out: &mut dyn WriteColor) -> io::Result<()> {
        if let [only] = self.stacks
            && !only.report.is_empty()
        {
            return out.write_all(&only.report);
        }
        let mut comment = Comment::default();
        let (sign, verdict) = self.whole_verdict();
        let clause = not_checked::clause(&self.not_checked());
        comment.close(&format!("### {} {}{clause}\n", markdown::sign(sign), plain(&verdict)));
        let (changed, sections) = (self.changed(), self.sections(view));
        if changed.len() <= MAX_DETAILED {
            Self::markdown_of_few(&changed, &sections, view, &mut comment)?;
        } else {
            Self::markdown_of_many(&changed, &sections, view, &mut comment)?;
        }
        if let Some((sign, text)) = self.untouched() {
            comment.close(&format!("\n{} {}\n", plain(sign.sign()), with_code(&text)));
        }
        comment.close(&not_checked::markdown(&self.not_checked()));
        write!(out, "{}", comment.into_text())
    }

    /// Adds a line for each stack, and each section below the lines of its stacks.
    fn markdown_of_few(
        changed: &[&StackChange],
        sections: &[Section],
        view: View,
        comment: &mut Comment,
    ) -> io::Result<()> {
        let line = |it: &StackChange| {
            let (sign, title) = (plain(it.sign.sign()), plain(&it.title()));
            format!("\n**{sign} {title}:** {}\n", with_code(&it.verdict))
        };
        for it in changed.iter().filter(|it| it.details.is_none() || it.is_brief(view)) {
            comment.add(&line(it));
        }
        for section in sections {
            comment.add(&section.stacks.iter().copied().map(line).collect::<String>());
            if !comment.add(&section.markdown(view)?) {
                comment.close("\nIts details are too long for a comment.\n");
            }
        }
        Ok(())
    }

    /// Adds a row for each stack, and the sections. They are collapsed unless there is only one.
    fn markdown_of_many(
        changed: &[&StackChange],
        sections: &[Section],
        view: View,
        comment: &mut Comment,
    ) -> io::Result<()> {
        comment.close("\n| Change | Stack | Effect |\n|---|---|---|\n");
        let row = |(it, labels): (&StackChange, String)| {
            let sign = plain(it.sign.sign());
            let (word, name) = (it.state.word(), code(&labels));
            format!("| {sign} {word} | {name} | {} |\n", with_code(&it.verdict))
        };
        let rows: Vec<String> = with_labels(changed).into_iter().map(row).collect();
        comment.add_all(&rows, |count| format!("| | | and {count} more |\n"));
        for section in sections {
            let (title, body) = (section.title(), section.markdown(view)?);
            let open = || format!("\n**{}**\n{body}", plain(&title));
            if !(body.is_empty() || sections.len() == 1 && comment.add(&open())) {
                fold(comment, &title, body.trim_start());
            }
        }
        Ok(())
    }

    fn human(&self, view: View, out: &mut dyn WriteColor) -> io::Result<()> {
        if let [only] = self.stacks
            && !only.report.is_empty()
        {
            return out.write_all(&only.report);
        }
        let (changed, sections) = (self.changed(), self.sections(view));
        let clause = not_checked::clause(&self.not_checked());
        let is_all = view.unchanged && view.placement;
        let has_table = changed.len() > MAX_DETAILED;
        let (sign, verdict) = self.verdict();
        match changed[..] {
            [only] => {
                headline(sign, &format!("{}: {}{clause}", only.label, only.verdict), view, out)?;
            }
            _ => headline(sign, &(verdict + &clause), view, out)?,
        }
        if has_table {
            Self::table(&changed, view, out)?;
        } else if changed.len() > 1 {
            for (it, labels) in
                with_labels(&changed).into_iter().filter(|it| it.0.details.is_none())
            {
                writeln!(out)?;
                headline(it.sign, &format!("{labels}: {}", it.verdict), view, out)?;
            }
        }
        if has_table && sections.len() > MAX_DETAILED && !is_all {
            writeln!(out, "\nDetails of one stack: -s NAME. Of all stacks: --show all")?;
        } else {
            for section in sections {
                let body = section.human(view, out.supports_color())?;
                if changed.len() == 1 && !section.stacks[0].is_untouched {
                    out.write_all(&body)?;
                } else if !(has_table && body.is_empty()) {
                    writeln!(out)?;
                    if has_table {
                        writeln!(out, "{}", wrap(&escaped(&section.title()), 0, 2, view.width))?;
                    } else {
                        section.stacks.iter().try_for_each(|it| Self::stack_line(it, view, out))?;
                    }
                    out.write_all(body.strip_prefix(b"\n").unwrap_or(&body))?;
                }
            }
        }
        let untouched = self.untouched().filter(|_| !is_all);
        self.unchanged(view, out)?;
        not_checked::human_of_change(&self.not_checked(), is_all, view.width, out)?;
        untouched.into_iter().try_for_each(|(sign, text)| {
            writeln!(out)?;
            sign.write(out)?;
            writeln!(out, " {}", wrap(&escaped(&text), 2, 2, view.width))
        })
    }

    /// Writes the line of a stack above its changes.
    fn stack_line(stack: &StackChange, view: View, out: &mut dyn WriteColor) -> io::Result<()> {
        headline(stack.sign, &format!("{}: {}", stack.label, stack.verdict), view, out)
    }

    /// Writes a row for each stack. Those that Docker refuses for the same finding share one.
    fn table(changed: &[&StackChange], view: View, out: &mut dyn WriteColor) -> io::Result<()> {
        writeln!(out)?;
        let rows = with_labels(changed);
        let widths = rows.iter().map(|it| escaped(&it.1).chars().count());
        let width = widths.filter(|it| *it <= LONGEST_LABEL).max().unwrap_or(0);
        for (it, labels) in &rows {
            let word = padded(it.state.word(), "refused".len());
            it.sign.color_text(&format!("{} {word}", it.sign.sign()), out)?;
            let name = padded(&escaped(labels), width);
            let indent = "x refused  ".len() + width + 2;
            let column = indent - width + name.chars().count();
            let verdict = wrap(&escaped(&it.verdict), column, indent, view.width);
            writeln!(out, "  {name}  {verdict}")?;
        }
        Ok(())
    }

    fn unchanged(&self, view: View, out: &mut dyn WriteColor) -> io::Result<()> {
        let same = self.stacks.iter().filter(|it| view.unchanged && it.is_unremarkable());
        let names: Vec<&str> = same.map(|it| it.label.as_str()).collect();
        if names.is_empty() {
            return Ok(());
        }
        writeln!(out, "\nUnchanged: {}", wrap(&escaped(&names.join(", ")), 11, 2, view.width))
    }
}

#[test]
fn the_published_schema_is_current() {
    schema::assert_output::<Document>(
        "diffs",
        "swarm-plan diff --format json, over several stacks",
    );
}
