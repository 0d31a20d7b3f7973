//! `swarm-plan explain TEXT`: explains an error message from Docker. For the id of a rule, prints
//! the page of that rule.

use clap::Args;
use std::io::{self, Read};
use swarm_plan_core::source;

use serde::Serialize;
use swarm_plan_lint::deploy_tools::command::SwarmSelection;
use swarm_plan_lint::rules;
use swarm_plan_project::repository::disk;
use termcolor::WriteColor;

use crate::cli::args::{GlobalArgs, ListFormat};
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::rules as listing;
use crate::cli::terminal::{self, Terminal};
use crate::output::escape_control_chars;
use crate::output::explain::{Explanation, ExplanationMatch, matches};
use crate::review::text::wrap_to;

#[derive(Debug, Args)]
pub(super) struct Arguments {
    /// The error message from Docker or Traefik, or `-` for standard input
    #[arg(required = true)]
    pub text: Vec<String>,
    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "human")]
    pub format: ListFormat,
}

#[derive(Serialize)]
struct Row<'a> {
    text: &'a str,
    means: &'a str,
    why: &'a str,
    r#do: &'a str,
    rule: Option<&'a str>,
    causes: &'a [String],
    other_rules: &'a [String],
}

/// Runs `explain`: recognizes an error message of Docker, such as `no suitable node`, and prints what it means and what
/// to do. The text comes from the arguments, or from standard input for `-`. Fails if nothing matches.
///
/// If the text is the id of a rule, including one of an earlier release, this acts like `rules ID`.
pub(super) fn run(
    args: &Arguments,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    if let [id] = args.text.as_slice()
        && (rules::lookup(id).is_some() || rules::is_gone(id))
    {
        let args = listing::Arguments { id: Some(id.clone()), format: args.format };
        return listing::run(&args, global, terminal);
    }

    let text = if args.text == ["-"] { standard_input()? } else { args.text.join(" ") };
    let found = matches(SwarmSelection::DEFAULT, &text);
    if found.is_empty() {
        return Err(Error::usage(
            "no explanation found; paste the whole message, such as one from `docker service ps \
             --no-trunc`",
        ));
    }

    // Prose is hard to read in lines that are narrower or wider than this many columns.
    let width = terminal.width().clamp(40, 100);
    let out = terminal.out();
    match args.format {
        ListFormat::Json => json(&found, out)?,
        ListFormat::Human => {
            for (index, explanation) in found.iter().enumerate() {
                if index > 0 {
                    writeln!(out)?;
                }
                print_explanation(explanation, width, out)?;
            }
        }
    }
    Ok(Outcome::Clean)
}

fn standard_input() -> Result<String, Error> {
    let path = || "-".into();
    let bytes = disk::read_all(io::stdin().lock().take(disk::LARGEST), 0)
        .map_err(|source| Error::Read { path: path(), source })?;
    Ok(source::decode_lossy(&bytes))
}

/// Prints the explanation of one of Docker's error messages: what it means, its causes, what to do, and the rule of
/// `check` that finds the problem before a deploy. Lines are wrapped at `width`.
fn print_explanation(
    found: &ExplanationMatch,
    width: usize,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let Explanation { text, means, why, todo, rule } = &found.explanation;
    terminal::bold(out, &escape_control_chars(text))?;
    writeln!(out, "\n")?;

    paragraph("What", &escape_control_chars(means), width, out)?;
    if found.causes.is_empty() {
        paragraph("Why", &escape_control_chars(why), width, out)?;
    } else {
        paragraph("Why", "The message does not show which of these is the cause:", width, out)?;
        for cause in &found.causes {
            let indent = "        - ".len();
            writeln!(
                out,
                "        - {}",
                wrap_to(&escape_control_chars(cause), indent, indent, width)
            )?;
        }
    }
    paragraph("Do", &escape_control_chars(todo), width, out)?;

    let Some(rule) = rule else { return Ok(()) };
    let finds = match found.condition {
        Some(condition) => format!("reports this only {condition}"),
        None => "finds this before a deploy".to_owned(),
    };
    let others: Vec<_> = found.other_rules.iter().map(|it| format!(", or `{it}`")).collect();
    let see = format!("See `swarm-plan rules {rule}`{}.", others.concat());
    paragraph("Rule", &format!("`swarm-plan check` {finds}. {see}"), width, out)
}

/// Prints a labelled paragraph, wrapped to `width` columns.
fn paragraph(lead: &str, text: &str, width: usize, out: &mut dyn WriteColor) -> io::Result<()> {
    writeln!(out, "  {lead:<6}{}", wrap_to(text, 8, 8, width))
}

/// Prints the explanations that were `found` for `explain --format json`.
fn json(found: &[ExplanationMatch], out: &mut dyn WriteColor) -> io::Result<()> {
    let rows = found.iter().map(|ExplanationMatch { explanation, causes, other_rules, .. }| Row {
        text: &explanation.text,
        means: &explanation.means,
        why: &explanation.why,
        r#do: &explanation.todo,
        rule: explanation.rule,
        causes,
        other_rules,
    });
    let rows: Vec<_> = rows.collect();

    let list = serde_json::json!({ "schema": "swarm-plan/explain/1", "errors": rows });
    serde_json::to_writer_pretty(&mut *out, &list)?;
    writeln!(out)
}
