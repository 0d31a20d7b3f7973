//! What the reports of `plan` and `ports` have in common: a section for each swarm, and then one list of findings, one
//! closing paragraph and one verdict.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};

use serde_json::Value;
use swarm_plan_core::plural::{NAMED, format_count};
use swarm_plan_lint::analysis::gaps::Gaps;
use swarm_plan_lint::analysis::outcome::DeployStatus;
use swarm_plan_lint::behavior::stack_labels::StackList;
use swarm_plan_lint::masking::escape::write_json;
use termcolor::{ColorSpec, NoColor, WriteColor};

use crate::output::finding::{FindingBlock, drop_repeated_notes, group_by_remedy, with_service};
use crate::output::gaps;
use crate::output::links::WebLinks;
use crate::output::markdown::{escape_markdown, message_to_markdown};
use crate::output::plan::TerminalPage;
use crate::output::status_symbols::StatusSymbol;
use crate::review::text::join_with_and;

/// A stack that Docker rejects, and that a report therefore leaves out.
#[derive(Clone, Debug)]
pub(crate) struct Rejection {
    pub label: String,
    /// The name of the stack, to which its label can add a file.
    pub name: String,
    /// At least one. The first is a reason for the rejection.
    pub errors: Vec<FindingBlock>,
    /// The command that shows all problems of the stack.
    pub check_command: String,
}

/// One swarm of a report.
pub(crate) struct SwarmSection<T> {
    /// The labels of its stacks, as one phrase.
    pub name: String,
    pub labels: Vec<String>,
    /// The stack file, if the swarm has one stack and another stack has the same name.
    pub file: Option<String>,
    /// The path of its inventory.
    pub inventory: Option<String>,
    /// `None` if Docker rejects all of its stacks.
    pub content: Option<T>,
    pub rejections: Vec<Rejection>,
}

impl<T> SwarmSection<T> {
    /// Returns the same swarm with another content.
    pub(super) fn with_content<U>(&self, content: Option<U>) -> SwarmSection<U> {
        SwarmSection {
            name: self.name.clone(),
            labels: self.labels.clone(),
            file: self.file.clone(),
            inventory: self.inventory.clone(),
            content,
            rejections: self.rejections.clone(),
        }
    }
}

/// The swarms of a report, in the order of their stacks.
pub(crate) struct Swarms<T>(pub Vec<SwarmSection<T>>);

impl<T> Swarms<T> {
    /// Merges the swarms that have the same `key`, such as two environments with the same plan, so that they are
    /// printed once. The first of each group gets the names of all, and `on_merged` is called with it and those names.
    pub(super) fn merge_alike(
        &mut self,
        key: impl Fn(&T) -> Option<String>,
        on_merged: impl Fn(&mut T, &str),
    ) {
        if !self.are_several() {
            return;
        }

        let mut groups: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        for (index, section) in self.0.iter().enumerate() {
            if let Some(key) = section.content.as_ref().and_then(&key) {
                groups.entry(key).or_default().push(index);
            }
        }
        for group in groups.into_values().filter(|it| it.len() > 1) {
            let names =
                join_with_and(&group.iter().map(|it| &self.0[*it].name).collect::<Vec<_>>());
            let labels = group.iter().flat_map(|it| self.0[*it].labels.clone()).collect();
            // A section without content is not printed, but keeps its rejected stacks for the verdict.
            for copy in &group[1..] {
                self.0[*copy].content = None;
            }
            let first = &mut self.0[group[0]];
            if let Some(content) = &mut first.content {
                on_merged(content, &names);
            }
            first.name = names;
            first.labels = labels;
            // The heading would otherwise name the stack file of only the first swarm.
            first.file = None;
        }
    }

    /// Creates the list for one swarm whose stacks Docker accepts.
    pub(crate) fn one(content: T) -> Self {
        let section = SwarmSection {
            name: String::new(),
            labels: Vec::new(),
            file: None,
            inventory: None,
            content: Some(content),
            rejections: Vec::new(),
        };
        Self(vec![section])
    }

    /// Returns the same swarms with other contents.
    pub(super) fn map<U>(&self, convert: impl Fn(&T) -> U) -> Swarms<U> {
        let sections = self.0.iter().map(|it| it.with_content(it.content.as_ref().map(&convert)));
        Swarms(sections.collect())
    }

    /// Returns the name and the content of each swarm that has a stack that Docker accepts.
    pub(super) fn named(&self) -> impl Iterator<Item = (&str, &T)> {
        self.0.iter().filter_map(|it| Some((it.name.as_str(), it.content.as_ref()?)))
    }

    /// Like [`Self::named`], with the labels of its stacks in place of its name.
    pub(super) fn labelled(&self) -> impl Iterator<Item = (&[String], &T)> {
        self.0.iter().filter_map(|it| Some((&it.labels[..], it.content.as_ref()?)))
    }

    pub(super) fn contents(&self) -> impl Iterator<Item = &T> {
        self.named().map(|(_, content)| content)
    }

    pub(super) fn rejections(&self) -> impl Iterator<Item = &Rejection> {
        self.0.iter().flat_map(|it| &it.rejections)
    }

    /// Returns the content of each swarm, after the end of its heading if there are several.
    fn headed(&self) -> impl Iterator<Item = (Option<String>, &T)> {
        let are_several = self.are_several();
        let noun = self.noun();
        self.0.iter().filter_map(move |SwarmSection { name, file, content, .. }| {
            let source = file.as_ref().map_or_default(|it| format!(", deployed from {it}"));
            let heading = are_several.then(|| format!("{noun} that runs {name}{source}"));
            Some((heading, content.as_ref()?))
        })
    }

    /// Returns what the report calls a section. If all have one inventory, they are alternatives for the same nodes.
    pub(super) fn noun(&self) -> &'static str {
        let first = self.0.first().and_then(|it| it.inventory.as_ref());
        let share_nodes = first.is_some() && self.0.iter().all(|it| it.inventory.as_ref() == first);
        if share_nodes { "alternative" } else { "swarm" }
    }

    /// Whether the report has the sections of several swarms.
    pub(super) fn are_several(&self) -> bool {
        self.named().count() > 1
    }

    /// Whether the run covers several swarms, including those whose stacks Docker all rejects.
    pub(super) fn needs_names(&self) -> bool {
        self.0.len() > 1
    }

    /// Writes a document for each swarm. The first has the others under `other_swarms`.
    pub(super) fn write_json(
        &self,
        out: &mut dyn WriteColor,
        write: impl Fn(&T, &mut dyn WriteColor) -> io::Result<()>,
    ) -> io::Result<()> {
        if self.0.len() == 1 {
            return self.contents().try_for_each(|it| write(it, out));
        }

        let mut documents: Vec<Value> = Vec::new();
        for content in self.contents() {
            let mut text = NoColor::new(Vec::new());
            write(content, &mut text)?;
            documents.push(serde_json::from_slice(text.get_ref())?);
        }
        let [first, others @ ..] = &mut documents[..] else { return Ok(()) };
        first["other_swarms"] = others.to_vec().into();
        write_json(out, first)?;
        writeln!(out)
    }

    /// Writes the report for a terminal. `write` writes the section of one swarm.
    pub(super) fn write_text(
        &self,
        conclusion: &Conclusion,
        width: usize,
        out: &mut dyn WriteColor,
        write: impl Fn(&T, &mut TerminalPage) -> io::Result<()>,
    ) -> io::Result<()> {
        let mut out = SingleSpaced::new(out);
        let page = &mut TerminalPage::new(&mut out, width);
        for (heading, content) in self.headed() {
            if let Some(heading) = heading {
                page.blank()?;
                page.title(&format!("For the {heading}:"))?;
            }
            write(content, page)?;
        }

        page.findings(&conclusion.findings)?;
        page.blank()?;
        conclusion.closing.iter().try_for_each(|it| page.line(0, it))?;
        gaps::human(&conclusion.gaps, conclusion.main_limit.as_deref(), width, page.out)?;
        conclusion.highlights.iter().try_for_each(|it| page.hanging_line(0, it))?;
        page.verdict(conclusion.status.into(), &conclusion.verdict)
    }

    /// Writes the report as Markdown. `write` writes the section of one swarm, starting with an empty line.
    pub(super) fn write_markdown(
        &self,
        conclusion: &Conclusion,
        out: &mut dyn Write,
        write: impl Fn(&T, &mut dyn Write) -> io::Result<()>,
    ) -> io::Result<()> {
        let status = StatusSymbol::from(conclusion.status).emoji();
        writeln!(out, "### {status} {}", message_to_markdown(&conclusion.verdict))?;
        for sentence in &conclusion.highlights {
            writeln!(out, "\n{}", escape_markdown(sentence))?;
        }
        if !conclusion.findings.is_empty() {
            writeln!(out)?;
        }
        for finding in &conclusion.findings {
            write!(out, "{}", finding.markdown_item(WebLinks::default()))?;
        }

        for (heading, content) in self.headed() {
            if let Some(heading) = heading {
                writeln!(out, "\n#### The {}", escape_markdown(&heading))?;
            }
            write(content, out)?;
        }

        conclusion
            .closing
            .iter()
            .try_for_each(|it| writeln!(out, "\n{}", message_to_markdown(it)))?;
        write!(out, "{}", gaps::markdown(&conclusion.gaps, conclusion.main_limit.as_deref()))
    }

    /// Returns the finding blocks for a report on one or more swarms, merged by remedy. The errors of the stacks that
    /// Docker rejects come first. They are followed by what `of_swarm` returns for each swarm, the most severe first.
    ///
    /// Unless the report `shows_all`, a rejected stack gets only its first error, and Docker's messages are not quoted.
    pub(super) fn findings(
        &self,
        shows_all: bool,
        of_swarm: impl Fn(&T) -> Vec<FindingBlock>,
    ) -> Vec<FindingBlock> {
        let max_errors = if shows_all { usize::MAX } else { 1 };
        let rejected = self.rejections().flat_map(|it| it.errors.iter().take(max_errors).cloned());

        let mut swarm_blocks = Vec::new();
        for (name, content) in self.named() {
            for mut block in of_swarm(content) {
                // Without a file name, only this prefix says which swarm is meant.
                if block.locations.is_empty() && self.are_several() {
                    block.message = format!("{name}: {}", block.message);
                }
                swarm_blocks.push(block);
            }
        }
        swarm_blocks.sort_by_key(|it| std::cmp::Reverse(it.severity));

        let blocks = rejected.chain(swarm_blocks).map(|it| it.quoting_docker(shows_all));
        let mut blocks = group_by_remedy(blocks, shows_all);
        drop_repeated_notes(&mut blocks);
        // The same file can be deployed to several swarms, and have a problem on only one.
        let swarm_count = self.named().count();
        for block in &mut blocks {
            block.shows_stacks = block.stacks.len() < swarm_count;
        }
        blocks
    }

    /// Says how to see all problems of the rejected stacks.
    pub(super) fn check_advice(&self) -> Option<String> {
        let command = match self.rejections().collect::<Vec<_>>()[..] {
            [] => return None,
            [only] => only.check_command.as_str(),
            _ => "swarm-plan check",
        };
        Some(format!("Run `{command}` to see all problems and how to fix them."))
    }

    /// Returns the text of the verdict. It starts with the rejected stacks, and goes on with the `result` of the others.
    pub(super) fn verdict(&self, result: Option<SwarmResult>) -> String {
        match (self.rejected(), result) {
            (rejected, None) => rejected.unwrap_or_default(),
            (None, Some(SwarmResult { subject: None, text })) => text,
            (None, Some(SwarmResult { subject: Some(subject), text })) => {
                format!("{}: {text}", self.name_subject(&subject))
            }
            (Some(rejected), Some(SwarmResult { subject, text })) => {
                let subject = subject.map(|it| self.name_subject(&it));
                let subject = subject.as_deref().unwrap_or("the other stacks");
                format!("{rejected}; in {subject}, {text}")
            }
        }
    }

    /// Words the subject of a verdict, with as many names as the rejected stacks leave room for.
    fn name_subject(&self, subject: &VerdictSubject) -> String {
        let labels = match subject {
            VerdictSubject::Count(text) => return text.clone(),
            VerdictSubject::Stacks(labels) => labels,
        };
        let rejected: BTreeSet<_> = self.rejections().map(|it| &it.label).collect();
        let accepted = labels.iter().filter(|it| !rejected.contains(it));
        match NAMED.saturating_sub(rejected.len()) {
            0 => format_count(accepted.count(), "other stack"),
            room => StackList::of(accepted).at_most(room),
        }
    }

    /// Says which stacks Docker will reject, if any, and why it will reject the first.
    fn rejected(&self) -> Option<String> {
        let first = self.rejections().next()?;
        let error = first.errors.first()?;
        // "Docker will reject wiki: in wiki, …" would only repeat the name.
        let service =
            error.services.first().filter(|it| !error.names_services && **it != first.name);
        let cause = with_service(&error.message, service.map(String::as_str));

        let others: Vec<_> = self.rejections().skip(1).map(|it| it.label.as_str()).collect();
        let rest = if others.is_empty() {
            String::new()
        } else {
            // A verdict names at most `NAMED` stacks, and the first is one of them.
            format!("; it will also reject {}", StackList::of(others).at_most(NAMED - 1))
        };
        Some(format!("Docker will reject {}: {cause}{rest}", first.label))
    }
}

/// What a verdict says about the stacks that Docker accepts.
pub(super) struct SwarmResult {
    /// The stacks that the `text` is about, or `None` for all.
    pub subject: Option<VerdictSubject>,
    pub text: String,
}

/// The stacks that a verdict is about.
pub(super) enum VerdictSubject {
    /// Their labels, with those of the failing stacks first.
    Stacks(Vec<String>),
    /// A phrase that names none of several, such as `12 stacks`.
    Count(String),
}

impl VerdictSubject {
    /// Takes the `title` of a swarm that has this number of `stacks`. It is the label of the only one, or else counts them.
    pub(super) fn of_title(title: &str, stacks: usize) -> Self {
        if stacks > 1 {
            Self::Count(title.to_owned())
        } else {
            Self::Stacks(vec![title.to_owned()])
        }
    }
}

impl SwarmResult {
    /// Returns the first of the results with the worst status, and counts the other swarms that have problems. `noun`
    /// is the word for one of them.
    pub(super) fn worst(results: Vec<(DeployStatus, Self)>, noun: &str) -> Option<Self> {
        let worst = results.iter().map(|(status, _)| *status).max()?;
        let troubled = results.iter().filter(|(status, _)| *status > DeployStatus::Works).count();
        let (_, first) = results.into_iter().find(|(status, _)| *status == worst)?;
        Some(first.with_other_swarms(troubled.saturating_sub(1), noun))
    }

    /// Adds the `count` of the other swarms that have problems. `noun` is the word for one of them.
    pub(super) fn with_other_swarms(self, count: usize, noun: &str) -> Self {
        let verb = match count {
            0 => return self,
            1 => "needs",
            _ => "need",
        };
        let others = format_count(count, &format!("other {noun}"));
        Self { text: format!("{}; {others} also {verb} attention", self.text), ..self }
    }
}

/// The parts that a report has once, however many swarms it covers.
pub(super) struct Conclusion {
    pub findings: Vec<FindingBlock>,
    /// The sentences that precede what was not checked.
    pub closing: Vec<String>,
    /// What "Not checked" starts with: the part of the command's own question that it cannot answer.
    pub main_limit: Option<String>,
    pub gaps: Gaps,
    /// The sentences that stand next to the verdict.
    pub highlights: Vec<String>,
    pub status: DeployStatus,
    pub verdict: String,
}

/// A writer that drops empty lines at the start and after another empty line. Each part of a report can thus begin
/// with one, whichever parts precede it.
struct SingleSpaced<'o> {
    out: &'o mut dyn WriteColor,
    /// The number of line breaks since the last other character.
    breaks: usize,
}

impl<'o> SingleSpaced<'o> {
    const MAX_BREAKS: usize = 2;

    fn new(out: &'o mut dyn WriteColor) -> Self {
        Self { out, breaks: Self::MAX_BREAKS }
    }
}

impl Write for SingleSpaced<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        for line in bytes.split_inclusive(|it| *it == b'\n') {
            self.breaks = match line {
                [b'\n'] => self.breaks + 1,
                _ => usize::from(line.ends_with(b"\n")),
            };
            if self.breaks <= Self::MAX_BREAKS {
                self.out.write_all(line)?;
            }
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.out.flush()
    }
}

impl WriteColor for SingleSpaced<'_> {
    fn supports_color(&self) -> bool {
        self.out.supports_color()
    }

    fn supports_hyperlinks(&self) -> bool {
        self.out.supports_hyperlinks()
    }

    fn set_color(&mut self, spec: &ColorSpec) -> io::Result<()> {
        self.out.set_color(spec)
    }

    fn reset(&mut self) -> io::Result<()> {
        self.out.reset()
    }
}
