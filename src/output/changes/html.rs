//! The diff as a self-contained HTML page, with the timeline and the nodes of each stack that has a plan.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::io;

use termcolor::WriteColor;

use crate::output::changes::answer::DiffAnswer;
use crate::output::changes::blocks::{EditBlock, EditTargets};
use crate::output::changes::body::{AFTER_HALT, DiffBody};
use crate::output::changes::headline::Headline;
use crate::output::changes::problem::ListedProblem;
use crate::output::changes::row::ReachedByDeploy;
use crate::output::changes::{ReviewedComparison, View, left};
use crate::output::escaped;
use crate::output::not_checked::Gaps;
use crate::output::plan::{STYLE, SwarmPage, escaped_html as text};
use crate::output::status_symbols::Sign;
use crate::output::style::{Style, split_at_code};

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
pub(super) struct PlanData(String);

impl PlanData {
    /// Returns `None` if the nodes are not known.
    pub(super) fn of(
        reviewed: &ReviewedComparison,
        answer: &DiffAnswer,
    ) -> io::Result<Option<Self>> {
        let Some(plan) = reviewed.plan else { return Ok(None) };
        let broken = reviewed.review.concerns.iter().filter_map(|concern| {
            let spec = reviewed.diff.specs.services.get(concern.service.as_ref()?)?;
            Some((spec.name.clone(), concern.broken()?))
        });
        let broken: BTreeMap<_, _> = broken.collect();

        let mut data = SwarmPage::data_of_diff(plan, &answer.swarm, &answer.entrances, &broken)?;
        data["label"] = answer.content.label.as_str().into();
        data["stops"] = answer.content.halt.is_some().into();
        data["hasOwnProblems"] = (!answer.content.plan_problems.is_empty()).into();
        let restarting = answer.content.rows.iter().filter(|it| it.sign == Sign::Restart);
        data["restarting"] = restarting.map(|it| it.name.as_str()).collect();
        data["failing"] = broken.into_keys().collect();

        // Escape `<`, so that a name cannot close the enclosing script element.
        Ok(Some(Self(data.to_string().replace('<', "\\u003c"))))
    }
}

pub(super) fn write(
    reviewed: &ReviewedComparison,
    answer: &DiffAnswer,
    view: View,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let remark = answer.remark.map(|it| format!(". {it}")).unwrap_or_default();
    let remark = format!("Compared with {}{remark}", reviewed.diff.running.name);
    let plan = PlanData::of(reviewed, answer)?;
    write_page(
        &DiffBody::of(&[&answer.content], view),
        &remark,
        plan.as_ref().as_slice(),
        &answer.gaps,
        out,
    )
}

/// Writes the page for one or more stacks. A `remark` ends the banner.
pub(super) fn write_page(
    body: &DiffBody,
    remark: &str,
    plans: &[&PlanData],
    gaps: &Gaps,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let label =
        body.headline.label.as_ref().map(|it| format!(": {}", shown(it))).unwrap_or_default();
    writeln!(
        out,
        "{HEAD}<title>Changes{label}</title>\n<style>{STYLE}{OWN}</style>\n</head>\n<body>"
    )?;

    let mut main = String::new();
    fill(body, remark, !plans.is_empty(), &mut main).map_err(io::Error::other)?;
    write!(out, "{main}{}", gaps.html())?;

    if !plans.is_empty() {
        let data = plans.iter().map(|PlanData(it)| it.as_str()).collect::<Vec<_>>().join(",");
        writeln!(
            out,
            "<svg hidden></svg>\n<script type=\"application/json\" id=\"data\">[{data}]</script>"
        )?;
        writeln!(out, "<script>{}{SCRIPT}</script>", SwarmPage::SECTIONS_SCRIPT)?;
    }
    writeln!(out, "</body>\n</html>")
}

fn shown(value: &str) -> String {
    text(&escaped(value))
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

/// Returns a line of an edit, with its old and its new value marked.
fn marked(parts: &[(Style, &str)]) -> String {
    let mut html = String::new();
    for (style, value) in parts {
        let (open, close) = match style {
            Style::Old => ("<del>", "</del>"),
            Style::New => ("<ins>", "</ins>"),
            _ => ("", ""),
        };
        html.extend([open, &shown(value), close]);
    }
    html
}

/// Writes the `main` element.
fn fill(body: &DiffBody, remark: &str, has_plan: bool, page: &mut String) -> std::fmt::Result {
    writeln!(page, "<main class=\"changes\">")?;
    banner(body, remark, page)?;
    other_problems(body, page)?;
    changes(body, page)?;
    updates(body, has_plan, page)?;
    remaining_objects(body, page)?;
    writeln!(page, "</main>")
}

/// Writes the first line, with the details of the worst problem and the totals.
fn banner(body: &DiffBody, remark: &str, page: &mut String) -> std::fmt::Result {
    let Headline { sign, label, text, remarks, .. } = &body.headline;
    writeln!(page, "<header class=\"card verdict {}\">", class(*sign))?;
    writeln!(page, "<span class=\"sign\" aria-hidden=\"true\">{}</span><div>", sign.sign())?;
    let label = label.as_ref().map(|it| shown(it) + ": ").unwrap_or_default();
    writeln!(page, "<h1>{label}<span class=\"said\">{}</span></h1>", prose(text))?;
    body.leading_problem().into_iter().try_for_each(|it| details(it, page))?;
    remarks.iter().try_for_each(|it| writeln!(page, "<p>{}</p>", prose(it)))?;
    if !body.totals.is_empty() {
        writeln!(page, "<p class=\"totals\">{}</p>", prose(&body.totals.join(" ")))?;
    }
    writeln!(page, "<p class=\"soft\">{}</p></div></header>", prose(remark))
}

fn other_problems(body: &DiffBody, page: &mut String) -> std::fmt::Result {
    for problem in body.other_problems() {
        let class = class(problem.sign);
        let sign = problem.sign.sign();
        let text = prose(&problem.title());
        writeln!(
            page,
            "<div class=\"card problem\"><b class=\"{class}\">{sign}</b><div><b>{text}</b>"
        )?;
        details(problem, page)?;
        writeln!(page, "</div></div>")?;
    }
    Ok(())
}

/// Writes the blocks in the order in which the deploy reaches them.
fn changes(body: &DiffBody, page: &mut String) -> std::fmt::Result {
    section("Changes", &body.blocks(ReachedByDeploy::Yes), page)?;
    for halt in &body.halts {
        writeln!(page, "<p class=\"card halt\">{}</p>", prose(halt))?;
    }
    for (reached, title) in AFTER_HALT {
        section(title.trim_end_matches(':'), &body.blocks(reached), page)?;
    }
    Ok(())
}

fn section(title: &str, blocks: &[&EditBlock], page: &mut String) -> std::fmt::Result {
    if !blocks.is_empty() {
        writeln!(page, "<h2>{title}</h2>")?;
    }
    blocks.iter().try_for_each(|it| block(it, page))
}

/// Writes the order of the updates, the remedies, and the element in which the script draws the plans.
fn updates(body: &DiffBody, has_plan: bool, page: &mut String) -> std::fmt::Result {
    for listing in body.stacks.iter().flat_map(|it| &it.order) {
        let lines: Vec<String> = listing.lines.iter().map(|it| shown(it)).collect();
        writeln!(page, "<div class=\"card\"><p>{}</p>", prose(&listing.text))?;
        if !lines.is_empty() {
            writeln!(page, "<pre class=\"mono scroll\">{}</pre>", lines.join("\n"))?;
        }
        writeln!(page, "</div>")?;
    }

    if !body.remedies.is_empty() {
        let lines: Vec<_> = body.remedies.iter().map(|it| format!("Help: {}", prose(it))).collect();
        writeln!(page, "<p class=\"card change\">{}</p>", lines.join("<br>"))?;
    }

    let blocks = body.blocks(ReachedByDeploy::Yes);
    if has_plan {
        writeln!(page, "<div id=\"plans\"></div>")?;
    } else if blocks.iter().flat_map(|it| &it.targets).any(|it| it.sign == Sign::Restart) {
        writeln!(
            page,
            "<p class=\"soft remark\">For a timeline of the updates, list your nodes in <code>nodes.yml</code>.</p>"
        )?;
    }
    Ok(())
}

/// Lists the objects that are not removed, and those that are unchanged.
fn remaining_objects(body: &DiffBody, page: &mut String) -> std::fmt::Result {
    if !body.left.is_empty() {
        writeln!(page, "<h2>{}</h2>\n<ul class=\"card\">", left::TITLE)?;
        for group in &body.left {
            writeln!(page, "<li>{}</li>", prose(&left::sentence(group, true)))?;
        }
        writeln!(page, "</ul>")?;
    }

    if !body.unchanged.is_empty() {
        writeln!(
            page,
            "<details class=\"section\"><summary><h2>Unchanged</h2></summary>\n<ul class=\"card\">"
        )?;
        for (object, names) in &body.unchanged {
            writeln!(page, "<li>{}: {}</li>", object.word(), shown(&names.join(", ")))?;
        }
        writeln!(page, "</ul></details>")?;
    }
    Ok(())
}

/// Writes the lines below the sentence of a problem.
fn details(problem: &ListedProblem, page: &mut String) -> std::fmt::Result {
    let block = &problem.block;
    if let Some((location, rule)) = block.location_text().zip(block.rule) {
        writeln!(page, "<p class=\"soft\">{} · {rule}</p>", shown(&(location + &block.context())))?;
    }

    for remark in block.remarks() {
        writeln!(
            page,
            "<p><span class=\"label\">{}:</span> {}</p>",
            remark.label,
            prose(&remark.text)
        )?;
        for command in &remark.commands {
            writeln!(page, "<p><code>{}</code></p>", shown(command))?;
        }
    }
    Ok(())
}

fn heading(target: &EditTargets) -> String {
    let class = class(target.sign);
    let sign = target.sign.sign();
    let word = target.word;
    let kind = target.kind_prefix();
    let names = shown(&target.names.join(", "));
    let effect = prose(&target.effect);
    let place = target.place.text().as_deref().map(shown).unwrap_or_default();
    format!(
        "<b class=\"{class}\">{sign} {word}</b> {kind}<b>{names}</b> {effect} <span class=\"soft\">{place}</span>"
    )
}

fn block(block: &EditBlock, page: &mut String) -> std::fmt::Result {
    let head = block.targets.iter().map(heading).collect::<Vec<_>>().join("<br>");
    let notes: Vec<_> = block.notes.iter().map(|it| prose(it)).collect();
    if block.edits.is_empty() && notes.is_empty() {
        return writeln!(page, "<p class=\"card change\">{head}</p>");
    }

    writeln!(page, "<details class=\"card change\" open><summary>{head}</summary>")?;
    if !block.edits.is_empty() {
        edits_table(block, page)?;
    }
    notes.iter().try_for_each(|it| writeln!(page, "<p>{it}</p>"))?;
    writeln!(page, "</details>")
}

fn edits_table(block: &EditBlock, page: &mut String) -> std::fmt::Result {
    writeln!(page, "<div class=\"scroll\"><table><tbody>")?;
    for (edit, place) in &block.edits {
        let lines: Vec<_> = edit.styled_lines().iter().map(|it| marked(it)).collect();
        let name = shown(&edit.name);
        let value = lines.join("<br>");
        let place = place.text().as_deref().map(shown).unwrap_or_default();
        writeln!(page, "<tr><th scope=\"row\">{name}</th><td class=\"mono\">{value}</td>")?;
        writeln!(page, "<td class=\"soft\">{place}</td></tr>")?;
    }
    writeln!(page, "</tbody></table></div>")
}

fn class(sign: Sign) -> &'static str {
    match sign {
        Sign::Fails => "bad",
        Sign::Remove | Sign::Restart | Sign::Unknown | Sign::Risk => "doubtful",
        Sign::Works | Sign::Create | Sign::Update => "good",
    }
}
