//! `swarm-plan rules [ID|WORD]`: the list of rules, the page of one rule, or a search.

use clap::Args;
use std::io::{self, IsTerminal};
use std::sync::LazyLock;

use regex::Regex;
use serde::Serialize;
use swarm_plan_lint::analysis::policy;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::rule::{Preset, Rule};
use termcolor::WriteColor;

use crate::cli::args::{GlobalArgs, ListFormat};
use crate::cli::error::{Error, path_for_display};
use crate::cli::outcome::Outcome;
use crate::cli::project::OpenProjects;
use crate::cli::rule_groups;
use crate::cli::terminal::{self, Terminal};
use crate::output::escape_control_chars;
use crate::review::text::wrap_to;

#[derive(Debug, Args)]
pub(super) struct Arguments {
    /// Rule to explain, or a group name or keyword to search for
    #[arg(value_name = "ID|WORD")]
    pub id: Option<String>,
    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "human")]
    pub format: ListFormat,
}

#[derive(Serialize)]
struct Row<'a> {
    id: &'a str,
    group: &'a str,
    severity: &'a str,
    /// The levels that its findings can have, the lowest first.
    levels: Vec<&'a str>,
    preset: &'a str,
    summary: &'a str,
    documentation: String,
}

impl<'a> Row<'a> {
    fn of(rule: &'a Rule) -> Self {
        Self {
            id: rule.id,
            group: rule.group.word(),
            severity: rule.severity.word(),
            levels: rule.levels().into_iter().map(Severity::word).collect(),
            preset: rule.preset.word(),
            summary: rule.summary,
            documentation: rule.documentation(),
        }
    }
}

/// Runs `swarm-plan rules [WORD]`. Prints the page of the rule or *policy* (a team's own rule) with that ID, or else
/// lists the rules that match the word. Without one, it lists all rules, or by default in a terminal their groups.
pub(super) fn run(
    args: &Arguments,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let query = args.id.as_deref();
    let exact = query.and_then(rules::lookup);
    let is_removed_rule = query.is_some_and(rules::is_gone);
    // A built-in ID takes precedence over that of a policy.
    let is_built_in = exact.is_some() || is_removed_rule;
    if !is_built_in
        && let Some(id) = query
        && describe_policy(id, args.format, global, terminal)?
    {
        return Ok(Outcome::Clean);
    }

    // The full list fills many screens, so a terminal shows it one group at a time. Scripts that
    // read a pipe get every matching rule.
    let is_browsing =
        io::stdout().is_terminal() && args.format == ListFormat::Human && !global.verbose;

    let chosen: Vec<&Rule> = match (query, exact) {
        (_, Some(rule)) => vec![rule],
        (None, _) => rules::BUILT_IN.iter().collect(),
        // A rule of an earlier release is no error: JSON gets an empty list, and the text says what became of it.
        _ if is_removed_rule => Vec::new(),
        (Some(query), _) => {
            // The overview in a terminal names the groups, so there a word such as `network` opens its group.
            let group = rule_groups::members(query).filter(|_| is_browsing);
            let matches = group.unwrap_or_else(|| search(query));
            if matches.is_empty() {
                return Err(unknown(query));
            }
            matches
        }
    };

    let width = terminal.width().clamp(40, 100);
    let out = terminal.out();
    match (args.format, exact) {
        (ListFormat::Json, _) => {
            json(&chosen.iter().copied().map(Row::of).collect::<Vec<_>>(), out)?;
        }
        (ListFormat::Human, Some(rule)) => page(rule, width, out)?,
        (ListFormat::Human, None) if is_removed_rule => {
            let id = escape_control_chars(query.unwrap_or_default());
            writeln!(out, "`{id}` was a rule in an earlier release, and has no effect any more")?;
        }
        (ListFormat::Human, None) if is_browsing && query.is_none() => {
            rule_groups::write_overview(width, out)?;
        }
        (ListFormat::Human, None) => list(&chosen, width, out)?,
    }
    Ok(Outcome::Clean)
}

/// Prints the page of a policy in the settings of the current directory. Returns whether it exists.
///
/// A *policy* is a team's own rule, declared with a JSON Schema in `swarm-plan.toml`. `rules ID` shows it in the same
/// form as a built-in rule.
fn describe_policy(
    id: &str,
    format: ListFormat,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<bool, Error> {
    let mut projects = OpenProjects::new(global)?;
    let here = projects.current_dir.clone();
    let Some(settings) = projects.settings(&here)? else { return Ok(false) };
    let policies = policy::compile_all(&settings.sources);
    let Some(policy) = policies.iter().map(|it| &it.declaration).find(|it| it.id == id) else {
        return Ok(false);
    };

    let file = path_for_display(&settings.path);
    let schema = path_for_display(&settings.path(&policy.schema));
    let row = Row {
        id,
        group: "policy",
        severity: policy.level.map_or("off", Severity::word),
        levels: policy.level.into_iter().map(Severity::word).collect(),
        preset: Preset::Default.word(),
        summary: policy.message.as_deref().unwrap_or("service does not satisfy the policy"),
        documentation: format!(
            "This is a policy in {file}. Every service must satisfy the JSON Schema in {schema}."
        ),
    };

    let width = terminal.width().clamp(40, 100);
    let out = terminal.out();
    if format == ListFormat::Json {
        json(&[row], out)?;
        return Ok(true);
    }

    terminal::bold(out, id)?;
    writeln!(out, "\n{} · {}", row.severity, row.group)?;
    for paragraph in [row.summary, &row.documentation] {
        writeln!(out, "\n{}", wrap_to(&escape_control_chars(paragraph), 0, 0, width))?;
    }
    Ok(true)
}

/// Returns the rules whose id, group or summary contains every word of the query. If there are none,
/// searches their pages.
fn search(query: &str) -> Vec<&'static Rule> {
    let query = query.to_lowercase();
    let matching = |text_of: &dyn Fn(&Rule) -> String| -> Vec<_> {
        let matches = |rule: &&Rule| {
            let text = text_of(rule).to_lowercase();
            query.split_whitespace().all(|word| text.contains(word))
        };
        rules::BUILT_IN.iter().filter(matches).collect()
    };

    let by_title = matching(&|it| [it.id, it.group.word(), it.summary].join(" "));
    if by_title.is_empty() { matching(&Rule::documentation) } else { by_title }
}

/// Returns the error for an unknown rule id.
pub(super) fn unknown(id: &str) -> Error {
    let help = match rule_groups::nearest(id).or_else(|| rules::nearest(id)) {
        Some(near) => format!("did you mean `{near}`?"),
        None => "run `swarm-plan rules` to list all rules".to_owned(),
    };
    Error::usage(format!("unknown rule `{id}`; {help}"))
}

/// The width of the column with the ids. Longer ids push the rest of their line to the right.
const ID_WIDTH: usize = 30;

/// The column in which the summaries start.
const SUMMARY_COLUMN: usize = ID_WIDTH + 14;

/// With fewer columns than this next to its id, a summary is printed below the id.
const SUMMARY_WIDTH: usize = 50;

/// Returns the usual severity of a rule and its others, such as `error (can also be info or warning)`.
fn severities(rule: &Rule) -> String {
    let usual = rule.severity;
    let others: Vec<_> =
        rule.levels().into_iter().filter(|it| *it != usual).map(Severity::word).collect();
    if others.is_empty() {
        usual.to_string()
    } else {
        format!("{usual} (can also be {})", others.join(" or "))
    }
}

/// Lists each rule under the heading of its group, for `swarm-plan rules`. A legend comes first if any rule is marked
/// as needing a preset.
fn list(entries: &[&Rule], width: usize, out: &mut dyn WriteColor) -> io::Result<()> {
    let mut rules = entries.to_vec();
    rules.sort_by_key(|it| (it.group, it.id));
    if rules.iter().any(|it| it.preset != Preset::Default) {
        let legend =
            "Rules marked `p` need `--preset pedantic`, and those marked `a` need `--preset all`.";
        writeln!(out, "{}\n", wrap_to(legend, 0, 0, width))?;
    }

    for group in rules.chunk_by(|one, other| one.group == other.group) {
        terminal::bold(out, group[0].group.word())?;
        writeln!(out)?;
        for rule in group {
            writeln!(out, "{}", list_item(rule, width))?;
        }
        writeln!(out)?;
    }

    let note = "These are the usual severities. The severity of each finding depends on its certainty and impact.";
    writeln!(out, "{}", wrap_to(note, 0, 0, width))?;
    writeln!(out, "{}", wrap_to("Run `swarm-plan rules ID` to read about a rule.", 0, 0, width))
}

/// Formats one rule for the list of `swarm-plan rules`: its ID, severity, preset and summary, in `width` columns.
fn list_item(rule: &Rule, width: usize) -> String {
    let severity = rule.severity.word();
    let mark = match rule.preset {
        Preset::Default => ' ',
        Preset::Pedantic => 'p',
        Preset::All => 'a',
    };

    if width < SUMMARY_COLUMN + SUMMARY_WIDTH {
        // The terminal is narrow, so the summary goes below the ID, indented by 6 spaces.
        let start = format!("  {}  {severity} {mark}", rule.id);
        format!("{}\n      {}", start.trim_end(), wrap_to(rule.summary, 6, 6, width))
    } else {
        // The longest severity, `warning`, takes 7 columns.
        let start = format!("  {:ID_WIDTH$}  {severity:7} {mark} ", rule.id);
        format!("{start}{}", wrap_to(rule.summary, start.len(), SUMMARY_COLUMN, width))
    }
}

/// Prints the documentation of a rule for `swarm-plan rules ID`, as text for a terminal of this `width`.
fn page(rule: &Rule, width: usize, out: &mut dyn WriteColor) -> io::Result<()> {
    terminal::bold(out, rule.id)?;
    write!(out, "\n{} · {}", severities(rule), rule.group.word())?;
    if rule.preset != Preset::Default {
        write!(out, " · with the preset {}", rule.preset.word())?;
    }
    writeln!(out)?;

    // The page is Markdown. After splitting it at the code fences, the odd parts are examples, and the rest is prose.
    for (index, part) in rule.readable_page().split("\n```").enumerate() {
        if index % 2 == 1 {
            example(part, out)?;
            continue;
        }
        for paragraph in part.split("\n\n").map(str::trim).filter(|it| !it.is_empty()) {
            writeln!(out)?;
            print_markdown_block(paragraph, width, out)?;
        }
    }
    Ok(())
}

/// Prints the content of a fenced block, indented.
fn example(block: &str, out: &mut dyn WriteColor) -> io::Result<()> {
    let (_language, text) = block.split_once('\n').unwrap_or((block, ""));
    writeln!(out)?;
    text.lines().try_for_each(|line| writeln!(out, "{}", format!("    {line}").trim_end()))
}

/// Prints one block of a rule's Markdown page as plain text for a terminal of this `width`. The block is a heading, a
/// caption, a table, a list or a paragraph. Tables are left as they are, and `[text](url)` becomes `text <url>`.
fn print_markdown_block(markdown: &str, width: usize, out: &mut dyn WriteColor) -> io::Result<()> {
    static LINK: LazyLock<Option<Regex>> =
        LazyLock::new(|| Regex::new(r"\[([^\]]+)\]\((http[^)]+)\)").ok());

    if let Some(heading) = markdown.strip_prefix("## ") {
        terminal::bold(out, heading)?;
        return writeln!(out);
    }
    // A caption such as "**Before** (`stack.yml`):".
    if let Some((label, file)) = markdown.strip_prefix("**").and_then(|it| it.split_once("**")) {
        terminal::bold(out, label)?;
        return writeln!(out, "{file}");
    }
    if markdown.starts_with('|') {
        return writeln!(out, "{markdown}");
    }

    let text = LINK.as_ref().map_or(markdown.into(), |it| it.replace_all(markdown, "$1 <$2>"));
    for (index, item) in text.split("\n- ").enumerate() {
        let item = item.split_whitespace().collect::<Vec<_>>().join(" ");
        let item = if index > 0 { format!("- {item}") } else { item };
        let indent = if item.starts_with("- ") { 2 } else { 0 };
        writeln!(out, "{}", wrap_to(&item, 0, indent, width))?;
    }
    Ok(())
}

fn json(rows: &[Row], out: &mut dyn WriteColor) -> io::Result<()> {
    let list = serde_json::json!({ "schema": "swarm-plan/rules/1", "rules": rows });
    serde_json::to_writer_pretty(&mut *out, &list)?;
    writeln!(out)
}
