//! The diff as a pull request comment: the verdict, the new findings and a table of the changes.
//! Everything else is collapsed.

use std::io;

use swarm_plan_core::plan::Plan;
use termcolor::{NoColor, WriteColor};

use crate::output::changes::answer::{AHEAD, Answer, Entry, POSSIBLE, Row};
use crate::output::changes::routes;
use crate::output::changes::{View, human, left};
use crate::output::markdown::{Comment, block, code, folded, plain, with_code};
use crate::output::plan::{causes, markdown_placement, markdown_problems};
use crate::output::signs::Sign;
use crate::output::{PlanFormat, not_checked};

/// With more changed fields than this, they move from the table to a collapsed section.
const MAX_LISTED_FIELDS: usize = 12;

pub(super) fn write(
    answer: &Answer,
    plan: Option<&Plan>,
    view: View,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let mut comment = Comment::default();
    let (sign, stack) = (sign(answer.sign), plain(&answer.stack));
    let clause = not_checked::clause(&answer.not_checked);
    comment.close(&format!("### {sign} {stack}: {}{clause}\n", with_code(&answer.verdict)));
    body(answer, &[&PlanText::of(answer, plan, view)?], view, &mut comment)?;
    comment.close(&not_checked::markdown(&answer.not_checked));
    write!(out, "{}", comment.into_text())
}

/// Adds the report of one or more stacks without the verdict and the gaps.
pub(super) fn body(
    answer: &Answer,
    plans: &[&PlanText],
    view: View,
    comment: &mut Comment,
) -> io::Result<()> {
    if let Some(remark) = answer.remark {
        comment.close(&format!("\n{remark}\n"));
    }
    for text in plans.iter().flat_map(|it| &it.problems) {
        comment.add(text);
    }
    for (title, findings) in answer.findings() {
        comment.add(&format!("\n{title}\n\n"));
        let items: Vec<String> = findings.iter().map(|it| it.markdown()).collect();
        comment.add_all(&items, |count| format!("- and {count} more\n"));
    }
    let lists_fields = answer.rows().map(|it| it.fields.len()).sum::<usize>() <= MAX_LISTED_FIELDS;
    table(None, &answer.changes, lists_fields, comment);
    if !answer.halt.is_empty() {
        comment.add(&format!("\n{}\n", plain(&answer.halt)));
    }
    table(Some(POSSIBLE), &answer.possible, lists_fields, comment);
    table(Some(AHEAD), &answer.ahead, lists_fields, comment);
    if !answer.routes.is_empty() {
        let lines: Vec<_> =
            answer.routes.iter().map(|it| format!("- {}\n", plain(&it.1))).collect();
        comment.add(&format!("\n{}\n\n", routes::TITLE));
        comment.add_all(&lines, |count| format!("- and {count} more\n"));
    }
    if let Some(text) = answer.unread() {
        comment.add(&format!("\n{}\n", plain(&text)));
    }
    if !answer.left.is_empty() {
        let line = |it| format!("- {}\n", with_code(&left::sentence(it, false)));
        let left: Vec<String> = answer.left.iter().map(line).collect();
        comment.add("\nNot removed:\n\n");
        comment.add_all(&left, |count| format!("- and {count} more\n"));
    }
    if !lists_fields || view.unchanged {
        let fields = text_of(|out| human::body(answer, View { width: None, ..view }, out))?;
        fold(comment, "All changes", &block(fields.trim_start_matches('\n')));
    }
    for PlanText { stack, after, .. } in plans {
        let of = if plans.len() > 1 { format!(" of {stack}") } else { String::new() };
        if let Some(after) = after {
            fold(comment, &format!("After the deploy{of}"), after);
        }
    }
    Ok(())
}

/// The parts of a stack's plan that appear in a pull request comment.
#[derive(Default)]
pub(super) struct PlanText {
    stack: String,
    /// The paragraphs about what does not work.
    problems: Vec<String>,
    /// Where the tasks run, if that changes or was asked for.
    after: Option<String>,
}

impl PlanText {
    pub(super) fn of(answer: &Answer, plan: Option<&Plan>, view: View) -> io::Result<Self> {
        let mut text = Self { stack: answer.stack.clone(), ..Self::default() };
        let Some(plan) = plan else { return Ok(text) };
        // The deploy does not get as far as placing tasks if it stops.
        if answer.halt.is_empty() {
            for (_, sign, cause) in causes(plan) {
                text.problems.push(format!("\n{} {}\n", plain(sign), with_code(&cause)));
            }
            text.problems.push(text_of(|out| markdown_problems(plan, &answer.swarm, out))?);
        }
        if view.placement {
            text.after = Some(text_of(|out| {
                PlanFormat::Markdown.write_for(plan, &answer.swarm, &answer.entrances, out)
            })?);
        } else if answer.halt.is_empty() && answer.moves_tasks {
            text.after = Some(text_of(|out| markdown_placement(plan, &answer.entrances, out))?);
        }
        Ok(text)
    }
}

fn text_of(write: impl FnOnce(&mut dyn WriteColor) -> io::Result<()>) -> io::Result<String> {
    let mut text = NoColor::new(Vec::new());
    write(&mut text)?;
    Ok(String::from_utf8_lossy(text.get_ref()).into_owned())
}

/// Adds a collapsed section, or a note if the comment has no room for it.
pub(super) fn fold(comment: &mut Comment, title: &str, body: &str) {
    if !comment.add(&folded(title, body)) {
        comment.close(&format!("\n{}: too long for a comment.\n", plain(title)));
    }
}

fn table(title: Option<&str>, rows: &[Row], lists_fields: bool, comment: &mut Comment) {
    if rows.is_empty() {
        return;
    }
    let title = title.map(|it| format!("\n{it}\n")).unwrap_or_default();
    comment.add(&format!("{title}\n| Change | Name | Effect |\n|---|---|---|\n"));
    let rows: Vec<String> = rows.iter().map(|it| row(it, lists_fields)).collect();
    comment.add_all(&rows, |count| format!("| | | and {count} more |\n"));
}

fn row(row: &Row, lists_fields: bool) -> String {
    let field = |it: &Entry| format!("{}: {}", plain(&it.name), code(&it.text));
    let fields = row.fields.iter().filter(|_| lists_fields).map(field);
    let notes = row.notes.iter().map(|it| with_code(it));
    let effects = [&row.text].into_iter().chain(row.others.iter().map(|it| &it.1));
    let texts = effects.map(|it| with_code(it)).chain(fields).chain(notes);
    let texts = texts.collect::<Vec<_>>().join("<br>");
    let names = [&row.name].into_iter().chain(row.others.iter().map(|it| &it.0));
    let names = names.map(|it| code(it)).collect::<Vec<_>>().join("<br>");
    format!("| {} {} | {names} | {texts} |\n", plain(row.sign.sign()), row.word)
}

/// Returns the emoji for a verdict.
pub(super) fn sign(sign: Sign) -> &'static str {
    match sign {
        Sign::Fails => "❌",
        Sign::Risk | Sign::Unknown => "⚠️",
        _ => "✅",
    }
}
