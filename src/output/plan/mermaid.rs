//! Mermaid diagrams of the placement and of the updates.

use std::collections::BTreeMap;
use std::io::{self, Write};

use swarm_plan_core::amount::{format_cpus, memory_next_to};
use swarm_plan_core::plan::{Load, Plan, Share, Track, Update, is_running};

use crate::output::escape_control_chars;
use crate::output::plan::chart::{in_order_of_update, ordinal};
use crate::output::plan::wording::updates_server;

/// The maximum number of nodes or tasks in a diagram. More would be unreadable.
const MAX_READABLE: usize = 60;

/// Writes a flowchart of the zones, their nodes, and the services on each node.
pub(super) fn nodes(plan: &Plan, out: &mut dyn Write) -> io::Result<()> {
    if plan.cluster.nodes.len() > MAX_READABLE {
        return Ok(());
    }

    writeln!(out, "```mermaid\nflowchart TB")?;
    let fully_reserved = zones(plan, out)?;
    services(plan, out)?;

    writeln!(out, "  classDef bad fill:#fdd,stroke:#c00,color:#600")?;
    if !fully_reserved.is_empty() {
        writeln!(out, "  class {} bad", fully_reserved.join(","))?;
    }
    writeln!(out, "```")
}

/// Writes a Mermaid box for each node, inside a subgraph for its zone if it has one. Returns the Mermaid ids of the
/// nodes whose CPUs or memory are fully reserved, for the caller to highlight.
fn zones(plan: &Plan, out: &mut dyn Write) -> io::Result<Vec<String>> {
    let mut zones: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (index, node) in plan.cluster.nodes.iter().enumerate() {
        let zone = node.zone.as_ref().map_or("", |it| it.value.as_str());
        zones.entry(zone).or_default().push(index);
    }

    let mut full = Vec::new();
    for (number, (zone, nodes)) in zones.iter().enumerate() {
        if !zone.is_empty() {
            writeln!(out, "  subgraph Z{number}[\"zone {}\"]", text(zone))?;
        }
        for &index in nodes {
            let name = &plan.cluster.nodes[index].name;
            let load = &plan.loads[index];
            writeln!(out, "    N{index}[\"{}\"]", node_label(name, load))?;
            if is_full(load.cpus) || is_full(load.memory) {
                full.push(format!("N{index}"));
            }
        }
        if !zone.is_empty() {
            writeln!(out, "  end")?;
        }
    }
    Ok(full)
}

fn is_full(share: Share) -> bool {
    share.reserved > 0 && share.free().is_some_and(|it| it <= 0)
}

/// Returns the name of a node, and its reserved CPUs and memory if its size is known.
fn node_label(name: &str, load: &Load) -> String {
    let mut label = text(name);
    if let Some(total) = load.cpus.total {
        let share = [format_cpus(load.cpus.reserved), format_cpus(total)].join(" of ");
        label.extend(["<br/>", &share, " CPUs"]);
    }
    if let Some(total) = load.memory.total {
        let reserved = load.memory.reserved;
        let share = [memory_next_to(reserved, total), memory_next_to(total, reserved)].join(" of ");
        label.extend(["<br/>", &share]);
    }
    label
}

/// Writes a box for each service on each node, and one for its pending tasks.
fn services(plan: &Plan, out: &mut dyn Write) -> io::Result<()> {
    for (number, service) in plan.services.iter().enumerate() {
        let name = text(plan.shown_name(number));
        let mut counts: BTreeMap<u32, usize> = BTreeMap::new();
        for node in service.tasks.iter().filter(|it| is_running(it)).filter_map(|it| it.node) {
            *counts.entry(node).or_default() += 1;
        }

        for (node, count) in counts {
            let times = if count == 1 { String::new() } else { format!(" ×{count}") };
            writeln!(out, "  N{node} --- S{number}_{node}([\"{name}{times}\"])")?;
        }
        if service.waiting() > 0 {
            writeln!(out, "  P{number}([\"{name} ×{} pending\"]):::bad", service.waiting())?;
        }
    }
    Ok(())
}

/// Writes a Gantt chart of when the old and the new tasks run.
pub(super) fn updates(plan: &Plan, out: &mut dyn Write) -> io::Result<()> {
    // A stuck update has no end to draw, and a migration or a cron job has no downtime to show.
    let drawn = plan.updates.iter().filter(|it| it.course.done_at.is_some());
    let drawn: Vec<_> = drawn.filter(|it| updates_server(plan, it)).collect();
    if drawn.is_empty() {
        return Ok(());
    }

    let longest = drawn.iter().filter_map(|it| it.course.done_at).max().unwrap_or_default();
    let axis = if longest < HOUR { "%M:%S" } else { "%H:%M" };
    writeln!(
        out,
        "\n```mermaid\ngantt\n  dateFormat YYYY-MM-DD HH:mm:ss.SSS\n  axisFormat {axis}"
    )?;

    // The limit on the number of tasks is for the whole chart, not for each service.
    let mut room = MAX_READABLE;
    for update in drawn {
        writeln!(out, "  section {}", label(plan.shown_name(update.service)))?;
        for (position, track) in in_order_of_update(update).into_iter().take(room).enumerate() {
            bars(&ordinal(position), update, track, out)?;
        }
        room = room.saturating_sub(update.tracks.len());
    }
    writeln!(out, "```")
}

/// Writes a bar for each run of a task, and one for each gap between them.
fn bars(name: &str, update: &Update, track: &Track, out: &mut dyn Write) -> io::Result<()> {
    let mut gap = None;
    for &(from, until, is_new) in &track.runs {
        if let Some(since) = gap.filter(|since| *since < from) {
            writeln!(out, "  {name} away :crit, {}, {}", clock(since), clock(from))?;
        }

        let kind = if is_new { "new :active" } else { "old :done" };
        let until = until.min(update.course.done_at.unwrap_or(until)).max(from + 1);
        writeln!(out, "  {name} {kind}, {}, {}", clock(from), clock(until))?;
        gap = Some(until);
    }
    Ok(())
}

const HOUR: u64 = 3_600_000;

/// Formats milliseconds as a date and time without an offset, which looks the same in every time
/// zone.
fn clock(at: u64) -> String {
    let hours = at / HOUR;
    let rest = at % HOUR;
    // Cap the date at four weeks to keep it valid. No useful chart is that long.
    let day = 1 + (hours / 24).min(27);
    let hour = hours % 24;
    let minute = rest / 60_000;
    let second = rest / 1000 % 60;
    let milli = rest % 1000;
    format!("2001-01-{day:02} {hour:02}:{minute:02}:{second:02}.{milli:03}")
}

/// Escapes text for a quoted Mermaid string.
fn text(text: &str) -> String {
    let mut safe = String::with_capacity(text.len());
    for c in escape_control_chars(text).chars() {
        match c {
            '"' | '<' | '>' | '&' | '#' | ';' | '`' | '\\' => {
                safe.extend(["#", &u32::from(c).to_string(), ";"]);
            }
            c => safe.push(c),
        }
    }
    safe
}

/// Replaces special characters with `-`, for Gantt labels, which cannot be quoted.
fn label(text: &str) -> String {
    let fits = |c: char| c.is_alphanumeric() || "-_. ".contains(c);
    text.chars().map(|c| if fits(c) { c } else { '-' }).collect()
}
