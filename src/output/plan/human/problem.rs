//! Prints the problems of a plan, each with its reasons and fixes.

use std::io;

use swarm_plan_core::plan::Plan;

use crate::deployers::command::SwarmSelection;
use crate::output::plan::page::Page;
use crate::output::plan::words::{self, Advice, ProblemText};

pub(super) fn write(plan: &Plan, swarm: &SwarmSelection, page: &mut Page) -> io::Result<()> {
    words::problems(plan, swarm).iter().try_for_each(|it| one(it, page))
}

/// The maximum width of the column of node names.
const NAMES: usize = 26;

/// Writes a problem after a blank line.
pub(super) fn one(description: &ProblemText, page: &mut Page) -> io::Result<()> {
    page.blank()?;
    page.line(0, &description.lead)?;
    page.items(2, &description.rows, NAMES)?;
    if !description.end.is_empty() {
        page.line(0, &description.end)?;
    }
    fixes(&description.fixes, page)
}

/// The most fixes that are shown.
const FIXES: usize = 5;

/// Writes the fixes. Each command has its own line, so that it can be copied.
fn fixes(them: &[Advice], page: &mut Page) -> io::Result<()> {
    match them {
        [] => return Ok(()),
        [one] if one.commands.is_empty() => return page.entry(2, &format!("Fix: {}", one.text)),
        [_] => page.line(2, "Fix:")?,
        _ => page.line(2, "Fix one of these:")?,
    }

    for Advice { text, commands } in them.iter().take(FIXES) {
        let indent = if text.is_empty() { 4 } else { 6 };
        if !text.is_empty() {
            let colon = if commands.is_empty() { "" } else { ":" };
            page.entry(4, &format!("{text}{colon}"))?;
        }
        for (at, command) in commands.iter().enumerate() {
            let link = if at + 1 < commands.len() { " &&" } else { "" };
            page.command(indent, &format!("{command}{link}"))?;
        }
    }

    let more = them.len().saturating_sub(FIXES);
    if more > 0 { page.line(4, &format!("{more} more with --format json")) } else { Ok(()) }
}
