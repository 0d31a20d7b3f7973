//! The diff as a pull request comment: the verdict, a table, and the changed fields in a collapsed
//! section.

use std::io;

use termcolor::{NoColor, WriteColor};

use crate::output::changes::answer::{AHEAD, Answer, POSSIBLE, Row};
use crate::output::changes::{View, human, left};
use crate::output::markdown::{Comment, block, code, folded, plain};
use crate::output::signs::Sign;
use crate::output::{PlanFormat, not_checked};
use crate::plan::Plan;

pub(super) fn write(
    answer: &Answer,
    plan: Option<&Plan>,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let mut comment = Comment::default();
    let (sign, stack) = (sign(answer.sign), plain(&answer.stack));
    let clause = not_checked::clause(&answer.not_checked);
    comment.close(&format!("### {sign} {stack}: {}{clause}\n", plain(&answer.verdict)));
    if let Some(remark) = answer.remark {
        comment.close(&format!("\n{remark}\n"));
    }
    for (title, findings) in answer.findings() {
        comment.add(&format!("\n{title}\n\n"));
        let items: Vec<String> = findings.iter().map(|it| it.markdown()).collect();
        comment.add_all(&items, |count| format!("- and {count} more\n"));
    }
    table(None, &answer.changes, &mut comment);
    if !answer.halt.is_empty() {
        comment.add(&format!("\n{}\n", plain(&answer.halt)));
    }
    table(Some(POSSIBLE), &answer.possible, &mut comment);
    table(Some(AHEAD), &answer.ahead, &mut comment);
    if !answer.left.is_empty() {
        let line = |it| format!("- {}\n", plain(&left::sentence(it, false)));
        let left: Vec<String> = answer.left.iter().map(line).collect();
        comment.add("\nNot removed:\n\n");
        comment.add_all(&left, |count| format!("- and {count} more\n"));
    }
    let unchanged = answer.unchanged_counted();
    if !unchanged.is_empty() && answer.rows().next().is_some() {
        comment.add(&format!("\nUnchanged: {unchanged}\n"));
    }
    if answer.rows().any(|it| !it.fields.is_empty()) {
        let mut fields = NoColor::new(Vec::new());
        human::body(answer, View { unchanged: true, ..View::default() }, &mut fields)?;
        let fields = String::from_utf8_lossy(fields.get_ref()).into_owned();
        fold(&mut comment, "Changed fields", &block(fields.trim_start_matches('\n')));
    }
    if let Some(plan) = plan {
        let mut page = NoColor::new(Vec::new());
        PlanFormat::Markdown.write(plan, &mut page)?;
        fold(&mut comment, "After the deploy", &String::from_utf8_lossy(page.get_ref()));
    }
    comment.close(&not_checked::markdown(&answer.not_checked));
    write!(out, "{}", comment.into_text())
}

/// Adds a collapsed section, or a note if the comment has no room for it.
pub(super) fn fold(comment: &mut Comment, title: &str, body: &str) {
    if !comment.add(&folded(title, body)) {
        comment.close(&format!("\n{}: too long for a comment.\n", plain(title)));
    }
}

fn table(title: Option<&str>, rows: &[Row], comment: &mut Comment) {
    if rows.is_empty() {
        return;
    }
    let title = title.map(|it| format!("\n{it}\n")).unwrap_or_default();
    comment.add(&format!("{title}\n| | | |\n|---|---|---|\n"));
    let rows: Vec<String> = rows.iter().map(row).collect();
    comment.add_all(&rows, |count| format!("| | | and {count} more |\n"));
}

fn row(row: &Row) -> String {
    let texts = [&row.text].into_iter().chain(&row.notes).map(|it| plain(it));
    let texts = texts.collect::<Vec<_>>().join("<br>");
    format!("| {} {} | {} | {texts} |\n", plain(row.sign.sign()), row.word, code(&row.name))
}

/// Returns the emoji for a verdict.
pub(super) fn sign(sign: Sign) -> &'static str {
    match sign {
        Sign::Fails => "❌",
        Sign::Risk | Sign::Unknown => "⚠️",
        _ => "✅",
    }
}
