//! The plan as a self-contained HTML page, with a map, interactive node failures and update
//! timelines.

mod map;

use std::collections::BTreeMap;
use std::io::{self, Write};

use serde_json::{Value, json};
use swarm_plan_core::plan::Plan;
use swarm_plan_core::plural::count;
use termcolor::{NoColor, WriteColor};

use crate::analysis::requests::Entrances;
use crate::deploy_tools::command::SwarmSelection;
use crate::output::finding::FindingBlock;
use crate::output::not_checked;
use crate::output::plan::html::map::ServiceMap;
use crate::output::plan::words;
use crate::output::plan::{PlanExtras, PlanView, TableCell, human, json};
use crate::output::reported_finding::{DisprovedPart, ReportedFinding, verdict_word};
use crate::output::status_symbols::Sign;

const PAGE: &str = include_str!("page.html");
pub(in crate::output) const STYLE: &str = include_str!("page.css");
const MAP_STYLE: &str = include_str!("map.css");
const SCRIPT: &str = include_str!("page.js");

/// The content of the page for one swarm.
pub(in crate::output) struct SwarmPage {
    title: String,
    sign: Sign,
    /// The document of `--format json`, without its layout.
    data: String,
    answer: Value,
    /// The section `Not checked`, as HTML.
    gaps: String,
    /// The plan for a browser without scripts.
    text: String,
}

impl SwarmPage {
    /// The functions that build the sections of a page.
    pub(in crate::output) const SECTIONS_SCRIPT: &str = concat!(
        "\"use strict\";\n",
        include_str!("elements.js"),
        include_str!("view.js"),
        include_str!("layout.js"),
        include_str!("map.js"),
        include_str!("failures.js"),
        include_str!("nodes.js"),
        include_str!("updates.js"),
        include_str!("sections.js"),
    );

    /// Returns the `plan` and the `answer` that the sections need on the page of a diff.
    pub(in crate::output) fn data_of_diff(
        plan: &Plan,
        swarm: &SwarmSelection,
        entrances: &Entrances,
        broken: &BTreeMap<String, DisprovedPart>,
    ) -> io::Result<Value> {
        let extras = Some(PlanExtras { broken, ..PlanExtras::of_diff(plan, entrances) });
        let mut document = NoColor::new(Vec::new());
        json::write(plan, swarm, extras, &mut document)?;
        let document: Value = serde_json::from_slice(document.get_ref())?;
        Ok(json!({ "plan": document, "answer": answer(plan, swarm, extras) }))
    }

    pub(in crate::output) fn new(
        plan: &Plan,
        swarm: &SwarmSelection,
        extras: Option<PlanExtras>,
    ) -> io::Result<Self> {
        let mut data = NoColor::new(Vec::new());
        let mut text = NoColor::new(Vec::new());
        json::write(plan, swarm, extras, &mut data)?;
        human::write(plan, swarm, extras, &PlanView::whole(), &mut text)?;

        Ok(Self {
            title: PlanExtras::title(extras, plan).to_owned(),
            sign: words::verdict_with(plan, swarm, extras).sign,
            data: String::from_utf8_lossy(data.get_ref()).lines().map(str::trim_start).collect(),
            answer: answer(plan, swarm, extras),
            gaps: extras.map(|it| not_checked::html(it.not_checked)).unwrap_or_default(),
            text: String::from_utf8_lossy(text.get_ref()).into_owned(),
        })
    }
}

pub(super) fn write(
    plan: &Plan,
    swarm: &SwarmSelection,
    extras: Option<PlanExtras>,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    write_pages(&[(String::new(), Some(SwarmPage::new(plan, swarm, extras)?))], out)
}

/// Writes one page for swarms and their names. Those without a plan are only named, as refused by Docker. If
/// none has a plan, there is no page.
pub(in crate::output) fn write_pages(
    swarms: &[(String, Option<SwarmPage>)],
    out: &mut dyn Write,
) -> io::Result<()> {
    let pages: Vec<_> = swarms.iter().filter_map(|(name, it)| Some((name, it.as_ref()?))).collect();
    let Some((_, first)) = pages.first() else { return Ok(()) };

    let is_one = swarms.len() == 1;
    let title = if is_one { first.title.clone() } else { count(swarms.len(), "swarm") };
    let data: Vec<&str> = pages.iter().map(|(_, page)| page.data.as_str()).collect();
    let data = if is_one { data.concat() } else { format!("[{}]", data.join(",")) };

    let answers = answers_json(swarms);

    let mut gaps = Vec::new();
    let mut text = Vec::new();
    for (name, page) in pages {
        gaps.push(format!("<div class=\"gaps\">{}</div>", page.gaps));
        if !is_one {
            text.push(format!("For the swarm that runs {name}:\n"));
        }
        text.push(page.text.clone());
    }

    fill_template(out, |name, out| match name {
        "title" => write!(out, "{}", escaped(&title)),
        "style" => write!(out, "{STYLE}{MAP_STYLE}"),
        "script" => write!(out, "{}{SCRIPT}", SwarmPage::SECTIONS_SCRIPT),
        // Escape `<`, so that a name cannot close the enclosing script element.
        "data" => write!(out, "{}", data.replace('<', "\\u003c")),
        "answer" => write!(out, "{}", answers.replace('<', "\\u003c")),
        "not-checked" => write!(out, "{}", gaps.concat()),
        "text" => write!(out, "{}", escaped(&text.join("\n"))),
        _ => Ok(()),
    })
}

/// Writes the template of the page, and calls `fill` in the place of each `{{name}}`.
fn fill_template(
    out: &mut dyn Write,
    fill: impl Fn(&str, &mut dyn Write) -> io::Result<()>,
) -> io::Result<()> {
    let mut rest = PAGE;
    while let Some((before, after)) = rest.split_once("{{") {
        let (name, after) = after.split_once("}}").unwrap_or((after, ""));
        write!(out, "{before}")?;
        fill(name, out)?;
        rest = after;
    }
    write!(out, "{rest}")
}

/// Returns the name, the verdict and the answer of each swarm as a JSON array.
fn answers_json(swarms: &[(String, Option<SwarmPage>)]) -> String {
    let answers = swarms.iter().map(|(name, page)| {
        let verdict = verdict_word(page.as_ref().map_or(Sign::Fails, |it| it.sign));
        json!({ "name": name, "verdict": verdict, "answer": page.as_ref().map(|it| &it.answer) })
    });
    answers.collect::<Value>().to_string()
}

/// Returns the problems, the service table and the map for the page's script, worded as in the terminal.
fn answer(plan: &Plan, swarm: &SwarmSelection, extras: Option<PlanExtras>) -> Value {
    let findings = PlanExtras::shown(extras, plan).into_iter().map(|it| finding(it, extras));

    let services = human::services(plan, extras);
    let cell = |it: &TableCell| json!({ "text": it.text, "verdict": it.sign.map(verdict_word) });
    let row = |it: &Vec<TableCell>| it.iter().map(cell).collect::<Value>();

    let has_risks =
        plan.succeeds() && plan.what_if.is_none() && !PlanExtras::has_assumed_nodes(extras);

    json!({
        "fault": verdict_word(PlanExtras::fault(extras)),
        "assumed_nodes": words::assumed_nodes(extras),
        "outlook": words::verdict_with(plan, swarm, extras).outlook.join(" "),
        "problems": words::problems(plan, swarm, extras).iter().map(finding_json).collect::<Value>(),
        "findings": findings.collect::<Value>(),
        "map": extras.filter(|it| !it.is_of_diff()).and_then(|it| ServiceMap::of(plan, it)),
        "heads": services.heads,
        "rows": services.rows.iter().map(row).collect::<Value>(),
        "advice": extras.and_then(|it| it.advice),
        "order": words::no_waiting(plan, extras),
        "risks": if has_risks { words::unrecovered(plan, true) } else { Vec::new() },
        "after_deploy": words::after_deploy(plan),
        "about_nodes": words::about_nodes(plan, extras),
    })
}

/// Returns a finding for the page's script, with the names of the `stacks` that have it.
fn finding(concern: &ReportedFinding, extras: Option<PlanExtras>) -> Value {
    let is_same = |other: &ReportedFinding| {
        (other.line, other.column, other.rule, &other.path)
            == (concern.line, concern.column, concern.rule, &concern.path)
    };
    let stacks = extras.iter().flat_map(|it| it.concerns_by_stack);
    let stacks = stacks.filter(|(_, own)| own.iter().any(is_same));
    let mut value = finding_json(&concern.block());
    value["breaks"] = concern.breaks.into();
    value["stacks"] = stacks.map(|(name, _)| *name).collect();
    value
}

/// Returns the lines of a finding, worded as in the terminal.
fn finding_json(finding: &FindingBlock) -> Value {
    let remarks = finding
        .remarks()
        .into_iter()
        .map(|it| json!({ "label": it.label, "text": it.text, "commands": it.commands }));
    json!({
        "severity": finding.severity.word(),
        "message": finding.message,
        "location": finding.location_text().map(|it| it + &finding.context()),
        "rule": finding.rule,
        "remarks": remarks.collect::<Value>(),
    })
}

pub(in crate::output) fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}
