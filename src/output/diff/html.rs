//! Prints the report of `diff` as a self-contained HTML page, with the timeline and the nodes of each stack that has a plan.

use std::collections::BTreeSet;
use std::fmt::{self, Write};
use std::io;

use swarm_plan_lint::analysis::outcome::DeployStatus;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use termcolor::WriteColor;

use crate::output::diff::report::{
    ComparedStack, DiffReport, EditLine, Mark, Section, ShownRow, StackState,
};
use crate::output::finding::{ALSO, FindingBlock};
use crate::output::plan::{STYLE, SwarmPage};
use crate::output::status_symbols::StatusSymbol;
use crate::output::style::split_at_code;
use crate::output::{escape_control_chars, gaps};
use crate::review::comparison::ReviewedComparison;
use crate::review::order::CaptionedLines;
use crate::review::text::join_abbreviated;

/// The CSS that the diff adds to that of the plan.
const OWN: &str = include_str!("changes.css");

/// The script that draws the plans with the sections of their own page.
const SCRIPT: &str = include_str!("changes.js");

const HEAD: &str = "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n\
    <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
    <meta name=\"color-scheme\" content=\"light dark\">\n\
    <meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src \
    'unsafe-inline'; script-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'\">\n\
    <link rel=\"icon\" href=\"data:,\">\n";

/// The plan of one stack, as the JSON that the script reads.
#[derive(Clone)]
pub(crate) struct PlanData(String);

impl PlanData {
    /// Builds the JSON from which the page's script draws the nodes and the timeline of one stack's deploy. Returns
    /// `None` if there is no plan, as when the nodes are not known.
    pub(super) fn of(
        reviewed: &ReviewedComparison,
        stack: &ComparedStack,
    ) -> io::Result<Option<Self>> {
        let Some(plan) = reviewed.plan else { return Ok(None) };
        let review = reviewed.review;
        let broken = reviewed.broken();

        let mut data = SwarmPage::data_of_diff(
            plan,
            review.swarm(),
            review.connections(),
            &broken,
            review.single_points().as_ref(),
        )?;
        data["label"] = stack.label.as_str().into();
        data["stops"] = reviewed.diff.halt.is_some().into();
        data["restarting"] = reviewed.restarting_services().collect();
        data["failing"] = broken.into_keys().collect();

        // Escape `<`, so that a name cannot close the enclosing script element.
        Ok(Some(Self(data.to_string().replace('<', "\\u003c"))))
    }
}

impl DiffReport<'_> {
    /// Writes the report of `diff` as one HTML page, with its styles and scripts inline.
    ///
    /// The changes are plain HTML. If the nodes are known, the plans are embedded as JSON, from which a script draws
    /// them.
    pub(super) fn write_page(&self, out: &mut dyn WriteColor) -> io::Result<()> {
        // Unchanged stacks are left out of the title and the plans, unless there is only one stack.
        let changed = self.stacks.iter().filter(|it| !it.rows.is_empty() || self.stacks.len() == 1);
        let labels: Vec<_> = changed.map(|it| &it.label).collect();
        let title = if labels.is_empty() {
            String::new()
        } else {
            format!(": {}", shown(&join_abbreviated(&labels)))
        };
        writeln!(
            out,
            "{HEAD}<title>Changes{title}</title>\n<style>{STYLE}{OWN}</style>\n</head>\n<body>"
        )?;

        let plans = self.stacks.iter().filter(|it| !it.rows.is_empty() || self.stacks.len() == 1);
        // `PlanData` has already escaped its JSON for a `script` element.
        let plans: Vec<_> =
            plans.flat_map(|it| &it.details.plan).map(|PlanData(it)| it.as_str()).collect();
        let mut main = String::new();
        self.write_main_element(!plans.is_empty(), &mut main).map_err(io::Error::other)?;
        write!(out, "{main}{}", gaps::folded_html(&self.all_gaps))?;

        if !plans.is_empty() {
            let data = plans.join(",");
            writeln!(
                out,
                "<svg hidden></svg>\n<script type=\"application/json\" id=\"data\">[{data}]</script>"
            )?;
            writeln!(out, "<script>{}{SCRIPT}</script>", SwarmPage::SECTIONS_SCRIPT)?;
        }
        writeln!(out, "</body>\n</html>")
    }

    /// Writes the `main` element: the verdict, the errors, the changes, the other findings, the closing sentences, and
    /// the optional listings.
    ///
    /// With `has_plan`, it also leaves an empty element in which the script draws the plans.
    ///
    /// All text must be escaped, with `shown`, or with `prose` if backticks in it mark code.
    fn write_main_element(&self, has_plan: bool, page: &mut String) -> fmt::Result {
        writeln!(page, "<main class=\"changes\">")?;
        self.banner(page)?;
        let (errors, others): (Vec<_>, Vec<_>) =
            self.findings.iter().partition(|it| it.severity == Severity::Error);
        errors.into_iter().try_for_each(|it| finding(it, page))?;
        self.write_stacks(page)?;
        others.into_iter().try_for_each(|it| finding(it, page))?;
        self.closing
            .iter()
            .try_for_each(|it| writeln!(page, "<p class=\"remark\">{}</p>", prose(it)))?;

        for it in self.stacks.iter().flat_map(|it| &it.details.listings) {
            listing(it, None, page)?;
        }
        if has_plan {
            writeln!(page, "<div id=\"plans\"></div>")?;
        }
        if let Some(origin) = self.origin {
            let version = env!("CARGO_PKG_VERSION");
            writeln!(page, "<footer>swarm-plan {version} · {}</footer>", shown(origin))?;
        }
        writeln!(page, "</main>")
    }

    /// Writes the changes of all stacks to the HTML page. A *section* has the rows of one stack, or of several with the
    /// same rows. Below it come the *listings* of those stacks, such as advice and the objects that stay in the swarm.
    fn write_stacks(&self, page: &mut String) -> fmt::Result {
        let mut unwritten: Vec<_> = self.stacks.iter().collect();
        // Stacks behind one proxy can get the same advice, so don't repeat a listing that is only a sentence.
        let mut sentences = BTreeSet::new();
        let mut new_listings = |stack: &ComparedStack| {
            let mut listings = stack.details.below_rows.clone();
            listings.retain(|it| !it.lines.is_empty() || sentences.insert(it.text.clone()));
            listings
        };

        for it in &self.sections {
            let stacks: Vec<_> =
                unwritten.extract_if(.., |stack| it.labels.contains(&stack.label)).collect();
            let fails = stacks
                .iter()
                .any(|stack| matches!(stack.state, StackState::Refused | StackState::Fails));
            section(it, fails, page)?;
            for stack in &stacks {
                // If stacks share the section, say which one a listing is about.
                let owner = (stacks.len() > 1).then_some(stack.label.as_str());
                new_listings(stack).iter().try_for_each(|own| listing(own, owner, page))?;
            }
        }
        // The remaining stacks, such as those without rows, are in no section, so their listings need a heading.
        for stack in unwritten {
            let listings = new_listings(stack);
            if !listings.is_empty() {
                writeln!(page, "<h2>{}</h2>", shown(&stack.label))?;
            }
            listings.iter().try_for_each(|it| listing(it, None, page))?;
        }
        Ok(())
    }

    /// Writes the header of the page: the verdict, and what the files were compared with.
    fn banner(&self, page: &mut String) -> fmt::Result {
        let status = self.verdict.status();
        let class = match status {
            DeployStatus::Works => "good",
            DeployStatus::Unknown | DeployStatus::Risk => "doubtful",
            DeployStatus::Fails => "bad",
        };
        writeln!(page, "<header class=\"card verdict {class}\">")?;
        writeln!(
            page,
            "<span class=\"sign\" aria-hidden=\"true\">{}</span><div>",
            status.symbol()
        )?;
        writeln!(page, "<h1><span class=\"said\">{}</span></h1>", prose(&self.verdict_text))?;

        let old_side = self.old_side;
        let compared = (!old_side.is_empty()).then(|| format!("Compared with {old_side}."));
        let notes = compared.iter().chain(&self.base_notes).map(String::as_str);
        writeln!(
            page,
            "<p class=\"soft\">{}</p></div></header>",
            prose(&notes.collect::<Vec<_>>().join(" "))
        )
    }
}

/// Writes a finding as a card with its message, location, rule, notes and help.
fn finding(block: &FindingBlock, page: &mut String) -> fmt::Result {
    let class = if block.severity == Severity::Error { "bad" } else { "doubtful" };
    let message = prose(&block.message);
    writeln!(
        page,
        "<div class=\"card problem\"><b class=\"{class}\">{}:</b> <b>{message}</b>",
        block.severity
    )?;

    let location = block.location_text().map(|it| it + &block.context());
    let origin: Vec<_> = location.as_deref().into_iter().chain(block.rule).collect();
    if !origin.is_empty() {
        writeln!(page, "<p class=\"soft\">{}</p>", shown(&origin.join(" · ")))?;
    }
    for remark in block.remarks() {
        // This remark lists other places with the same problem, so its `commands` are places too.
        if remark.label == ALSO {
            writeln!(page, "<p><span class=\"label\">{ALSO}:</span></p><ul>")?;
            let mut places = std::iter::once(&remark.text).chain(&remark.commands);
            places.try_for_each(|it| writeln!(page, "<li>{}</li>", prose(it)))?;
            writeln!(page, "</ul>")?;
            continue;
        }
        writeln!(
            page,
            "<p><span class=\"label\">{}:</span> {}</p>",
            remark.label,
            prose(&remark.text)
        )?;
        remark.steps.iter().try_for_each(|it| writeln!(page, "<p>{}</p>", prose(it)))?;
        remark
            .commands
            .iter()
            .try_for_each(|it| writeln!(page, "<p><code>{}</code></p>", shown(it)))?;
    }
    writeln!(page, "</div>")
}

/// Writes a listing as a card. It names the stack that is its `owner`, if the heading above it has several.
fn listing(listing: &CaptionedLines, owner: Option<&str>, page: &mut String) -> fmt::Result {
    let owner = owner.filter(|_| !listing.lines.is_empty());
    let owner = owner.map_or_default(|it| format!("<b>{}</b> · ", shown(it)));
    writeln!(page, "<div class=\"card listing\"><p>{owner}{}</p>", prose(&listing.text))?;
    if !listing.lines.is_empty() {
        let lines: Vec<_> = listing.lines.iter().map(|it| shown(it)).collect();
        writeln!(page, "<pre class=\"mono scroll\">{}</pre>", lines.join("\n"))?;
    }
    writeln!(page, "</div>")
}

/// Writes the rows of some stacks. If the deploy of one `fails`, no row is green.
fn section(section: &Section, fails: bool, page: &mut String) -> fmt::Result {
    writeln!(page, "<h2>{}</h2>", shown(&section.heading))?;
    section.rows.iter().try_for_each(|it| row(it, fails, page))?;
    section
        .omitted
        .iter()
        .try_for_each(|it| writeln!(page, "<p class=\"soft remark\">{}</p>", shown(it)))
}

/// Writes the card for one row of the report: what the deploy does to an object, followed by its edits and notes.
fn row(row: &ShownRow, deploy_fails: bool, page: &mut String) -> fmt::Result {
    let class = match row.symbol {
        _ if row.fails => "bad",
        // If the deploy as a whole fails, a harmless change must not look like a success.
        StatusSymbol::Create | StatusSymbol::Update if deploy_fails => "soft",
        StatusSymbol::Create | StatusSymbol::Update => "good",
        _ => "doubtful",
    };
    let (symbol, subject, predicate) =
        (row.symbol.sign(), shown(&row.subject), prose(&row.predicate));
    let predicate = if row.fails { format!("<b class=\"bad\">{predicate}</b>") } else { predicate };
    writeln!(
        page,
        "<div class=\"card change\"><p><b class=\"{class}\">{symbol}</b> <b>{subject}</b> {predicate}</p>"
    )?;

    if !row.edits.is_empty() {
        let edits: Vec<_> = row.edits.iter().map(edit).collect();
        writeln!(page, "<ul class=\"mono\">\n{}\n</ul>", edits.join("\n"))?;
    }
    row.notes.iter().try_for_each(|it| writeln!(page, "<p class=\"soft\">{}</p>", prose(it)))?;
    writeln!(page, "</div>")
}

fn edit(edit: &EditLine) -> String {
    let pieces = edit.pieces().into_iter().map(|(mark, text)| match mark {
        Mark::Added => format!("<ins>{}</ins>", shown(&text)),
        Mark::Removed => format!("<del>{}</del>", shown(&text)),
        Mark::Changed => shown(&text),
    });
    let text: String = pieces.collect();
    format!(
        "<li>{} {text} <span class=\"soft\">{}</span></li>",
        edit.mark.symbol(),
        shown(&edit.remark())
    )
}

fn shown(value: &str) -> String {
    quick_xml::escape::escape(escape_control_chars(value)).into_owned()
}

/// Like [`shown`], for a sentence with code spans.
fn prose(mut sentence: &str) -> String {
    let mut html = String::new();
    while let Some((before, code, after)) = split_at_code(sentence) {
        html.extend([&shown(before), "<code>", &shown(code.trim_matches('`')), "</code>"]);
        sentence = after;
    }
    html + &shown(sentence)
}
