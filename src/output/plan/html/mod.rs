//! The plan as a self-contained HTML page, with a map, interactive node failures and update
//! timelines.
//!
//! `write` embeds the plan as JSON, from which the page's script draws it. `map` supplies the boxes and arrows, and
//! `scenarios` all that it says about a failure.

mod map;
mod scenarios;

use std::collections::BTreeMap;
use std::io::{self, Write};

use quick_xml::escape::escape;
use serde_json::{Value, json};
use swarm_plan_core::plan::Plan;
use swarm_plan_core::plural::format_count;
use swarm_plan_lint::analysis::requests::InboundRoutes;
use swarm_plan_lint::deploy_tools::command::SwarmSelection;
use termcolor::{NoColor, WriteColor};

use crate::output::finding::{FindingBlock, drop_repeated_notes, group_by_remedy};
use crate::output::plan::html::map::ServiceMap;
use crate::output::plan::html::scenarios::Scenarios;
use crate::output::plan::json::RoomJson;
use crate::output::plan::report::{FINISHED, PlanSummary, SwarmSummary, swarm_result};
use crate::output::plan::{ShownSections, human, json, wording};
use crate::output::status_symbols::{StatusSymbol, verdict_word};
use crate::output::swarm_report::SwarmSection;
use crate::output::table::TableCell;
use crate::output::{WIDTH, gaps};
use crate::review::connections::Connections;
use crate::review::forecast::{Downtime, downtime_of};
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
        include_str!("viewport.js"),
        include_str!("view.js"),
        include_str!("layout.js"),
        include_str!("drawing.js"),
        include_str!("map.js"),
        include_str!("failures.js"),
        include_str!("nodes.js"),
        include_str!("updates.js"),
        include_str!("sections.js"),
    );

    /// Returns the JSON from which the HTML page of `diff` draws the simulated deploy. Its key `plan` has the document
    /// of `plan --format json`, and `answer` the tables and sentences as the terminal words them.
    ///
    /// `broken` has the services with an error that a rule has found, and that the simulation cannot see.
    pub(in crate::output) fn data_of_diff(
        plan: &Plan,
        swarm: &SwarmSelection,
        connections: &Connections,
        broken: &BTreeMap<String, DisprovedPart>,
        single_points: Option<&SinglePoints>,
    ) -> io::Result<Value> {
        let entrances = &connections.entrances;
        let planned =
            SwarmPlan { single_points, broken, entrances, ..SwarmPlan::of_simulation(plan, swarm) };
        let document: Value = serde_json::from_str(&document(&planned)?)?;
        let summary = SwarmSummary::new(&planned);
        // The failures need the `connections` to name routes and callers. `summary` is built without them, because they
        // can add the column ORDER, which the table of `diff` lacks in the terminal.
        let scenarios = Scenarios::of(
            &summary,
            &SwarmPlan { connections, ..planned },
            None::<&SwarmSection<()>>,
        );
        let (map, shows_all) = (None, false);
        let mut answer = answer(&summary, &scenarios, map, shows_all);
        // The plan of a diff is about one stack. With `scope`, the page warns that it can miss what this stack needs
        // from others.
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
    sections: ShownSections,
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

    let shows_all = sections.shows_all_sections();
    let rejections = grouped(swarms.rejections().flat_map(|it| it.errors.clone()), shows_all);
    let summary = json!({
        "verdict": verdict_word(conclusion.status.into()),
        "text": conclusion.verdict,
        "rejections": rejections,
        "rejected_stacks": swarms.rejections().map(|it| it.name.as_str()).collect::<Value>(),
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
        "answer" => write!(out, "{}", embedded(&answers_json(report, shows_all))),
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
fn answers_json(report: &PlanSummary, shows_all: bool) -> String {
    let answers = report.swarms.0.iter().map(|swarm| {
        let planned = swarm.content.as_ref();
        let status =
            planned.map_or(StatusSymbol::Fails, |it| it.planned.status_with_rejected().into());
        let answer = planned.map(|it| {
            let scenarios = Scenarios::of(it, &it.planned, Some(swarm));
            answer(it, &scenarios, ServiceMap::of(it).as_ref(), shows_all)
        });
        json!({ "name": swarm.name, "verdict": verdict_word(status), "answer": answer })
    });
    answers.collect::<Value>().to_string()
}

/// Returns the findings, the tables and the map for the page's script, worded as in the terminal. With `-v`,
/// the page `shows_all` findings in full.
fn answer(
    swarm: &SwarmSummary,
    scenarios: &Scenarios,
    map: Option<&ServiceMap>,
    shows_all: bool,
) -> Value {
    let SwarmSummary { planned, services, .. } = swarm;
    // The script finds a row by the full name of its service, and prints that as `written_names` has it.
    let rows: Vec<_> = services.rows().map(|it| services.cells(it.service.name, it)).collect();

    let plan = planned.plan;
    // After `--down` or `--drain`, updates are simulated on the remaining nodes.
    let updated = planned.on_remaining_nodes().map_or(plan, |it| it.plan);
    // The tasks of a one-shot service, such as a migration, are not meant to keep running, so its update is not drawn.
    let of_one_shots = updated.updates.iter().filter(|it| !wording::updates_server(updated, it));
    let finished = plan.services.iter().filter(|it| plan.has_finished(it)).map(|it| it.name);
    json!({
        "one_shots": of_one_shots.map(|it| plan.services[it.service].name).collect::<Value>(),
        "updates": update_texts(updated, planned.entrances),
        // How to color what goes wrong in the simulation: as a failure, or as a risk if it rests on a guess.
        "fault": verdict_word(planned.fault()),
        "hides_nodes": planned.hides_nodes(),
        "assumed_nodes": wording::assumed_nodes(planned),
        "result": { "verdict": verdict_word(planned.status.into()), "text": swarm_result(planned) },
        "findings": findings(planned, shows_all),
        "scenarios": scenarios,
        "room": room(planned),
        "failing": failing_services(planned),
        "finished": { "services": finished.collect::<Value>(), "cell": cell_json(&FINISHED.into()) },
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

/// Returns the texts with which the HTML page describes each rolling update, by the name of its service, so that its
/// timeline agrees with the table of services.
///
/// `outage` is the loss of requests in words, `down_ms` is how long no task answers, and `waits` are the delays that
/// the duration includes.
fn update_texts(plan: &Plan, entrances: &InboundRoutes) -> Value {
    let texts = plan.updates.iter().map(|update| {
        // An update that never ends is reported as such, and not by its outage.
        let outage = downtime_of(entrances, plan, update).filter(|_| !update.never_ends());
        let down = match outage {
            Some(Downtime::Whole(length)) => length,
            Some(Downtime::UntilRefresh(length)) => Some(length),
            _ => None,
        };
        let outage = outage.map(|it| it.to_string());
        let waits: Vec<_> = wording::waits(plan, update, entrances).collect();
        let texts = json!({ "outage": outage, "down_ms": down, "waits": waits });
        (plan.services[update.service].name, texts)
    });
    texts.collect()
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

/// Returns the updates and the capacities that replace those in the JSON of the plan, as they do in the terminal: after
/// `--down` or `--drain` those of the remaining nodes, and without a quorum none.
fn room(planned: &SwarmPlan) -> Value {
    match planned.on_remaining_nodes() {
        Some(_) if planned.plan.what_if.is_none() => Value::Null,
        Some(remaining) => json!(RoomJson::of(&remaining)),
        None => json!(RoomJson::default()),
    }
}

/// Returns the names of the services whose tasks will not all work, even without a failure.
fn failing_services(planned: &SwarmPlan) -> Value {
    let plan = planned.plan;
    let failing = plan.services.iter().filter(|it| {
        it.missing() > 0
            || it.is_refused()
            || it.is_rejected(plan.facts)
            || planned.broken.contains_key(it.name)
    });
    failing.map(|it| it.name).collect()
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
fn findings(planned: &SwarmPlan, shows_all: bool) -> Value {
    let mut findings = Vec::from_iter(planned.status_findings);
    findings.sort_by_key(|it| (!it.fails_deploy, std::cmp::Reverse(it.severity)));
    let blocks = findings.into_iter().map(|finding| FindingBlock {
        stacks: planned
            .deploys_with(finding)
            .map(|it| planned.findings_by_stack[it].0.to_owned())
            .collect(),
        ..planned.block(finding)
    });
    grouped(blocks, shows_all)
}

/// Merges findings and leaves out notes as the terminal does.
fn grouped(blocks: impl Iterator<Item = FindingBlock>, shows_all: bool) -> Value {
    let mut blocks = group_by_remedy(blocks.map(|it| it.quoting_docker(shows_all)), shows_all);
    drop_repeated_notes(&mut blocks);
    blocks.iter().map(finding_json).collect()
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
