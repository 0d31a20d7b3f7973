//! The diff as a self-contained HTML page, followed by the plan if there is one.

use std::fmt::Write;
use std::io;

use termcolor::{NoColor, WriteColor};

use crate::analysis::not_checked::NotChecked;
use crate::output::changes::answer::{Answer, Reached};
use crate::output::changes::blocks::{Block, Target};
use crate::output::changes::body::{AFTER_HALT, Body};
use crate::output::changes::headline::Headline;
use crate::output::changes::problem::ListedProblem;
use crate::output::changes::{Comparison, left};
use crate::output::plan::{STYLE, escaped_html as text};
use crate::output::signs::Sign;
use crate::output::{PlanFormat, escaped, not_checked};

/// The CSS that the diff adds to that of the plan.
const OWN: &str = include_str!("changes.css");

/// The tag that opens the changes of a page.
const MAIN: &str = "<main class=\"changes\">";

const HEAD: &str = "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n\
    <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
    <meta name=\"color-scheme\" content=\"light dark\">\n\
    <meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src \
    'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'\">\n\
    <link rel=\"icon\" href=\"data:,\">\n";

pub(super) fn write(
    comparison: &Comparison,
    answer: &Answer,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let remark = answer.remark.map(|it| format!(". {it}")).unwrap_or_default();
    let body = body(
        &Body::of(&[&answer.content]),
        &format!("Compared with {}{remark}", comparison.diff.running.name),
    );
    let gaps = not_checked::html(&answer.gaps.all);
    let Some(plan) = comparison.plan else {
        let name = shown(comparison.diff.name);
        writeln!(out, "{HEAD}<title>Changes: {name}</title>\n<style>{STYLE}{OWN}</style>")?;
        return writeln!(out, "</head>\n<body>\n{body}{gaps}</body>\n</html>");
    };
    let mut page = NoColor::new(Vec::new());
    PlanFormat::Html.write_for(plan, &answer.swarm, &answer.entrances, &mut page)?;
    let page = String::from_utf8_lossy(page.get_ref()).into_owned();
    let (head, rest) = page.split_once("</style>").unwrap_or(("", &page));
    let (between, rest) = rest.split_once("<body>").unwrap_or(("", rest));
    let (plan, rest) = rest.split_once("<svg hidden>").unwrap_or(("", rest));
    write!(out, "{head}{OWN}</style>{between}<body>\n{body}{plan}{gaps}<svg hidden>{rest}")
}

/// Writes one page for several stacks. A `remark` follows the first line.
pub(super) fn write_several(
    report: &Body,
    remark: &str,
    gaps: &NotChecked,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    writeln!(out, "{HEAD}<title>Changes</title>\n<style>{STYLE}{OWN}</style>\n</head>\n<body>")?;
    writeln!(out, "{}{}</body>\n</html>", body(report, remark), not_checked::html(gaps))
}

fn shown(value: &str) -> String {
    text(&escaped(value))
}

fn body(report: &Body, remark: &str) -> String {
    let mut page = String::new();
    // Writing to a string cannot fail.
    let _ = fill(report, remark, &mut page);
    page
}

fn fill(body: &Body, remark: &str, page: &mut String) -> std::fmt::Result {
    let Headline { sign, label, text } = &body.headline;
    writeln!(page, "{MAIN}\n<header class=\"card verdict {}\">", class(*sign))?;
    writeln!(page, "<span class=\"sign\" aria-hidden=\"true\">{}</span><div>", sign.sign())?;
    let label = label.as_ref().map(|it| shown(it) + ": ").unwrap_or_default();
    writeln!(page, "<h1>{label}<span class=\"said\">{}</span></h1>", shown(text))?;
    body.problems.iter().take(1).try_for_each(|it| details(it, page))?;
    writeln!(page, "<p class=\"soft\">{}</p></div></header>", shown(remark))?;
    for problem in body.problems.iter().skip(1) {
        let (class, sign, text) =
            (class(problem.sign), problem.sign.sign(), shown(&problem.sentence(body.has_several)));
        writeln!(page, "<div class=\"card change\"><b class=\"{class}\">{sign}</b> <b>{text}</b>")?;
        details(problem, page)?;
        writeln!(page, "</div>")?;
    }
    body.blocks(Reached::Yes).iter().try_for_each(|it| block(it, page))?;
    body.remedies.iter().try_for_each(|it| writeln!(page, "<p>{}</p>", shown(it)))?;
    body.halts.iter().try_for_each(|it| writeln!(page, "<p class=\"halt\">{}</p>", shown(it)))?;
    for (reached, title) in AFTER_HALT {
        let blocks = body.blocks(reached);
        if !blocks.is_empty() {
            writeln!(page, "<h2>{}</h2>", title.trim_end_matches(':'))?;
        }
        blocks.iter().try_for_each(|it| block(it, page))?;
    }
    for listing in &body.order {
        let lines: Vec<String> = listing.lines.iter().map(|it| shown(it)).collect();
        writeln!(page, "<p>{}</p>", shown(&listing.text))?;
        if !lines.is_empty() {
            writeln!(page, "<pre class=\"card mono scroll\">{}</pre>", lines.join("\n"))?;
        }
    }
    if let Some(text) = &body.unread {
        writeln!(page, "<p class=\"soft\">{}</p>", shown(text))?;
    }
    if !body.left.is_empty() {
        writeln!(page, "<h2>Not removed</h2>\n<ul>")?;
        for group in &body.left {
            writeln!(page, "<li>{}</li>", shown(&left::sentence(group, true)))?;
        }
        writeln!(page, "</ul>")?;
    }
    if !body.unchanged.is_empty() {
        writeln!(page, "<details class=\"card change\"><summary>Unchanged</summary>\n<ul>")?;
        for (object, names) in &body.unchanged {
            writeln!(page, "<li>{}: {}</li>", object.word(), shown(&names.join(", ")))?;
        }
        writeln!(page, "</ul></details>")?;
    }
    writeln!(page, "</main>")
}

/// Writes the lines below the sentence of a problem.
fn details(problem: &ListedProblem, page: &mut String) -> std::fmt::Result {
    if let Some(code) = problem.code() {
        writeln!(
            page,
            "<p class=\"soft\">{} {}</p>",
            shown(&problem.places.join(" ")),
            shown(&code)
        )?;
    }
    let help = problem.help.iter().map(|it| format!("Help: {it}"));
    help.chain(problem.notes.iter().cloned())
        .try_for_each(|it| writeln!(page, "<p>{}</p>", shown(&it)))
}

fn block(block: &Block, page: &mut String) -> std::fmt::Result {
    let target = |it: &Target| {
        let (class, sign, word) = (class(it.sign), it.sign.sign(), it.word);
        let (names, effect) = (shown(&it.names.join(", ")), shown(&it.effect));
        let place = it.place.as_deref().map(shown).unwrap_or_default();
        format!(
            "<b class=\"{class}\">{sign} {word}</b> <b>{names}</b> {effect} <span class=\"soft\">{place}</span>"
        )
    };
    let head = block.targets.iter().map(target).collect::<Vec<_>>().join("<br>");
    let fixes = block.fixes.iter().map(|it| format!("Fix: {it}"));
    let notes: Vec<_> = block.notes.iter().cloned().chain(fixes).collect();
    if block.edits.is_empty() && notes.is_empty() {
        return writeln!(page, "<p class=\"card change\">{head}</p>");
    }
    writeln!(page, "<details class=\"card change\" open><summary>{head}</summary>")?;
    if !block.edits.is_empty() {
        writeln!(page, "<div class=\"scroll\"><table><tbody>")?;
        for (edit, place) in &block.edits {
            let lines: Vec<_> = edit.lines.iter().map(|it| shown(it)).collect();
            let (name, value) = (shown(&edit.name), lines.join("<br>"));
            let place = place.as_deref().map(shown).unwrap_or_default();
            writeln!(page, "<tr><th scope=\"row\">{name}</th><td>{value}</td>")?;
            writeln!(page, "<td class=\"soft\">{place}</td></tr>")?;
        }
        writeln!(page, "</tbody></table></div>")?;
    }
    notes.iter().try_for_each(|it| writeln!(page, "<p>{}</p>", shown(it)))?;
    writeln!(page, "</details>")
}

fn class(sign: Sign) -> &'static str {
    match sign {
        Sign::Fails | Sign::Remove => "bad",
        Sign::Restart | Sign::Unknown | Sign::Risk => "doubtful",
        Sign::Works | Sign::Create | Sign::Update => "good",
    }
}
