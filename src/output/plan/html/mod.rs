//! The plan as a self-contained HTML page, with a map, interactive node failures and update
//! timelines.
//!
//! `write` embeds the plan as JSON, from which the page's script draws it. `map` supplies the boxes and arrows.

mod map;

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};

use quick_xml::escape::escape;
use serde_json::{Value, json};
use swarm_plan_core::plan::Plan;
use swarm_plan_core::plural::format_count;
use swarm_plan_lint::analysis::requests::InboundRoutes;
use swarm_plan_lint::deploy_tools::command::SwarmSelection;
use termcolor::{NoColor, WriteColor};

use crate::output::finding::{FindingBlock, group_by_remedy};
use crate::output::plan::html::map::ServiceMap;
use crate::output::plan::report::{PlanSummary, SwarmSummary, cells_after, swarm_result};
use crate::output::plan::{ShownSections, human, json, wording};
use crate::output::status_symbols::{StatusSymbol, verdict_word};
use crate::output::table::TableCell;
use crate::output::{WIDTH, gaps};
use crate::review::reported_finding::DisprovedPart;
use crate::review::simulation::SwarmPlan;
use crate::review::single_points::SinglePoints;

const PAGE: &str = include_str!("page.html");
pub(in crate::output) const STYLE: &str = include_str!("page.css");
const MAP_STYLE: &str = include_str!("map.css");
const SCRIPT: &str = include_str!("page.js");

/// The part of a page that shows one swarm, which the page of a diff uses too.
pub(in crate::output) struct SwarmPage;

impl SwarmPage {
    /// The functions that build the sections of a page.
    pub(in crate::output) const SECTIONS_SCRIPT: &str = concat!(
        "\"use strict\";\n",
        include_str!("elements.js"),
        include_str!("view.js"),
        include_str!("layout.js"),
        include_str!("drawing.js"),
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
        entrances: &InboundRoutes,
        broken: &BTreeMap<String, DisprovedPart>,
        single_points: Option<&SinglePoints>,
    ) -> io::Result<Value> {
        let planned =
            SwarmPlan { single_points, broken, entrances, ..SwarmPlan::of_simulation(plan, swarm) };
        let document: Value = serde_json::from_str(&document(&planned)?)?;
        let mut answer = answer(&SwarmSummary::new(&planned), None);
        // A diff simulates one stack, without the proxies and the callees that it needs from others.
        answer["scope"] = plan.stack.into();
        Ok(json!({ "plan": document, "answer": answer }))
    }
}

/// Writes the plans of all swarms as one self-contained HTML page. `origin` is a note for its footer.
///
/// The page's script draws the plans from embedded JSON: `summary` has the verdict, `data` the documents of `--format
/// json`, and `answer` the tables and sentences as the terminal words them.
pub(super) fn write(
    report: &PlanSummary,
    origin: Option<&str>,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let swarms = &report.swarms;
    let documents =
        swarms.contents().map(|it| document(&it.planned)).collect::<io::Result<Vec<_>>>()?;
    // A swarm has no `content` if Docker rejects all its stacks.
    let (title, data) = match &swarms.0[..] {
        [only] => {
            let title = only.content.as_ref().map_or(only.name.as_str(), |it| it.planned.title());
            (title.to_owned(), documents.into_iter().next().unwrap_or_else(|| "[]".to_owned()))
        }
        several => {
            (format_count(several.len(), swarms.noun()), format!("[{}]", documents.join(",")))
        }
    };

    let mut gaps = String::new();
    for SwarmSummary { planned, .. } in swarms.contents() {
        let list = planned.gaps.map_or_default(gaps::html);
        gaps.extend(["<div class=\"gaps\">", &list, "</div>"]);
    }

    // A browser without scripts gets the text.
    let conclusion = &report.conclusion;
    let mut text = NoColor::new(Vec::new());
    human::write(report, ShownSections::ALL, WIDTH, &mut text)?;

    let rejections = swarms.rejections().filter_map(|it| it.errors.first());
    let summary = json!({
        "verdict": verdict_word(conclusion.status.into()),
        "text": conclusion.verdict,
        "rejections": rejections.map(finding_json).collect::<Value>(),
        "origin": origin,
    });

    // Escape `<`, so that a name cannot close the enclosing script element.
    let embedded = |json: &str| json.replace('<', "\\u003c");
    fill_template(out, |name, out| match name {
        "title" => write!(out, "{}", escape(&title)),
        "style" => write!(out, "{STYLE}{MAP_STYLE}"),
        "script" => write!(out, "{}{SCRIPT}", SwarmPage::SECTIONS_SCRIPT),
        "summary" => write!(out, "{}", embedded(&summary.to_string())),
        "data" => write!(out, "{}", embedded(&data)),
        "answer" => write!(out, "{}", embedded(&answers_json(report))),
        "not-checked" => write!(out, "{gaps}"),
        "text" => write!(out, "{}", escape(String::from_utf8_lossy(text.get_ref()))),
        _ => Ok(()),
    })
}

/// Returns the document of `--format json`, without its layout.
fn document(planned: &SwarmPlan) -> io::Result<String> {
    let mut text = NoColor::new(Vec::new());
    json::write(planned, &mut text)?;
    Ok(String::from_utf8_lossy(text.get_ref()).lines().map(str::trim_start).collect())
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
fn answers_json(report: &PlanSummary) -> String {
    let answers = report.swarms.0.iter().map(|swarm| {
        let planned = swarm.content.as_ref();
        let status =
            planned.map_or(StatusSymbol::Fails, |it| it.planned.status_with_rejected().into());
        let answer = planned.map(|it| answer(it, ServiceMap::of(it).as_ref()));
        json!({ "name": swarm.name, "verdict": verdict_word(status), "answer": answer })
    });
    answers.collect::<Value>().to_string()
}

/// Returns the findings, the tables and the map for the page's script, worded as in the terminal.
fn answer(swarm: &SwarmSummary, map: Option<&ServiceMap>) -> Value {
    let SwarmSummary { planned, services, .. } = swarm;
    // The script finds a row by the full name of its service, and prints that as `written_names` has it.
    let rows: Vec<_> = services.rows().map(|it| services.cells(it.service.name, it)).collect();

    let plan = planned.plan;
    // The tasks of a one-shot service, such as a migration, are not meant to keep running, so its update is not drawn.
    let of_one_shots = plan.updates.iter().filter(|it| !wording::updates_server(plan, it));
    json!({
        "one_shots": of_one_shots.map(|it| plan.services[it.service].name).collect::<Value>(),
        // How to color what goes wrong in the simulation: as a failure, or as a risk if it rests on a guess.
        "fault": verdict_word(planned.fault()),
        "hides_nodes": planned.hides_nodes(),
        "assumed_nodes": wording::assumed_nodes(planned),
        "result": { "verdict": verdict_word(planned.status.into()), "text": swarm_result(planned) },
        "findings": findings(planned),
        "effects": failure_effects(swarm),
        "has_missing_tasks": has_missing_tasks(planned),
        "needs": needs(planned),
        "map": map,
        "heads": services.heads(),
        "written_names": written_names(plan),
        "rows": rows_json(&rows),
        "notes": swarm.service_notes,
        "method": services.method_sentence(),
        "nodes": swarm.nodes.as_ref().map(|it| json!({ "heads": it.heads, "rows": rows_json(&it.rows), "notes": swarm.node_notes })),
        "single_points": swarm.planned.single_points.map(|it| json!({ "count": it.count(), "names": it.names(planned) })),
        "advice": swarm.advice(),
        "after_deploy": wording::after_deploy(planned.plan),
        "about_nodes": planned.assumed_nodes.map(|it| format!("Not checked: {}.", wording::unknown_nodes(it))),
    })
}

/// Returns the full name and the key of each service that has a placeholder, as its stack file has them.
fn written_names(plan: &Plan) -> Value {
    let names = plan.services.iter().filter_map(|service| {
        let name = plan.facts.shown_name(service.name);
        (name != service.name)
            .then(|| (service.name, json!({ "name": name, "key": plan.shown_short_name(service) })))
    });
    names.collect()
}

/// Whether some tasks do not run even without a failure, so that they cannot recover from one.
fn has_missing_tasks(planned: &SwarmPlan) -> bool {
    let plan = planned.plan;
    let mut servers = plan.services.iter().filter(|it| it.key.is_some() && !it.spec.mode.is_job());
    servers.any(|it| {
        (wording::running(it, plan.facts) as u64) + it.beyond < it.wanted()
            || planned.broken.get(it.name) == Some(&DisprovedPart::Tasks)
    })
}

fn rows_json(rows: &[Vec<TableCell>]) -> Value {
    rows.iter().map(|row| row.iter().map(cell_json).collect::<Value>()).collect()
}

fn cell_json(cell: &TableCell) -> Value {
    let mark = cell
        .mark
        .as_ref()
        .map(|(status, text)| json!({ "text": text, "verdict": verdict_word(*status) }));
    let facts = cell
        .facts
        .iter()
        .map(|(status, text)| json!({ "text": text, "verdict": status.map(verdict_word) }));
    json!({ "facts": facts.collect::<Value>(), "text": cell.text_with_detail(), "verdict": cell.status.map(verdict_word), "mark": mark })
}

/// Returns the findings of a swarm in the same blocks as in the terminal, each with the names of the `stacks` that have it.
fn findings(planned: &SwarmPlan) -> Value {
    let mut findings = Vec::from_iter(planned.status_findings);
    findings.sort_by_key(|it| (!it.fails_deploy, std::cmp::Reverse(it.severity)));
    let blocks = findings.into_iter().map(|finding| FindingBlock {
        stacks: planned
            .deploys_with(finding)
            .map(|it| planned.findings_by_stack[it].0.to_owned())
            .collect(),
        ..planned.block(finding)
    });
    group_by_remedy(blocks, false).iter().map(finding_json).collect()
}

/// Returns the lines of a finding, worded as in the terminal.
fn finding_json(finding: &FindingBlock) -> Value {
    let remarks = finding
        .remarks()
        .into_iter()
        .map(|it| json!({ "label": it.label, "text": it.text, "steps": it.steps, "commands": it.commands }));
    json!({
        "severity": finding.severity.word(),
        "message": finding.message,
        "location": finding.location_text().map(|it| it + &finding.context()),
        "rule": finding.rule,
        "stacks": finding.stacks,
        "remarks": remarks.collect::<Value>(),
    })
}

/// Returns the cost of each failure by its name, and the services that it might hit although the plan has them elsewhere.
///
/// Its `rows` have the task count and the nodes of each service that it hits.
fn failure_effects(swarm: &SwarmSummary) -> Value {
    let planned = &swarm.planned;
    let plan = planned.plan;
    let rows_by_index: BTreeMap<_, _> = swarm.services.rows().map(|it| (it.index, it)).collect();
    let costs = wording::FailureCosts::new(planned);
    let effects = plan.failures.iter().chain(&plan.what_if).map(|failure| {
        let text = wording::FailureText::new(planned, failure);
        let at_risk = text.effect.possible.iter().filter(|(_, it)| it.is_at_risk());
        let possible: Value =
            at_risk.map(|(it, _)| json!({ "service": plan.services[*it].name })).collect();
        let hit_rows = failure.hits.iter().filter_map(|it| rows_by_index.get(&it.service));
        let rows = hit_rows.map(|row| {
            let cells = cells_after(planned, row, failure);
            (row.service.name, cells.iter().map(cell_json).collect::<Value>())
        });
        let facts = costs.cell(&text, &BTreeSet::new()).unwrapped_lines();
        (
            wording::lost_short(plan, &failure.lost),
            json!({ "facts": facts, "damage": (!failure.is_survived()).then(|| text.lasting_damage()), "possible": possible, "rows": rows.collect::<Value>() }),
        )
    });
    effects.collect()
}

/// Returns the names of the callees and proxies of each service. The page follows them to show one stack.
fn needs(planned: &SwarmPlan) -> Value {
    let services = &planned.plan.services;
    let needs = services.iter().enumerate().map(|(index, service)| {
        let callees: Value =
            planned.failures.callees_of(index).map(|it| services[it].name).collect();
        let proxies: Value =
            planned.failures.proxies_of(index).iter().map(|it| services[*it].name).collect();
        (service.name, json!({ "callees": callees, "proxies": proxies }))
    });
    needs.collect()
}
