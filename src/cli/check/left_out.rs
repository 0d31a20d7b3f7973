//! Messages about the files that the search for stacks selected or skipped.

use std::fmt::Write as _;

use crate::cli::terminal;
use crate::output::{About, escaped};
use crate::project::{LeftOut, Reason};

/// The maximum number of skipped files listed in the error "no stack files found".
const MAX_LISTED_FILES: usize = 5;

/// Prints the number of skipped files, or with `verbose` each file and the reason.
pub(super) fn report(left_out: &[LeftOut], verbose: bool) {
    if verbose {
        for file in left_out {
            terminal::complain(&describe_skipped(file));
        }
    } else if let count @ 1.. = left_out.len() {
        let files = if count == 1 { "file" } else { "files" };
        terminal::complain(&format!("{count} {files} not checked; `-v` shows why"));
    }
}

/// Returns the line that `-v` prints for a stack: its name, its files and its origin.
pub(super) fn describe_checked(stack: &About) -> String {
    format!(
        "checks {}: {} ({})",
        escaped(&stack.name),
        escaped(&stack.files.join(" + ")),
        escaped(&stack.from)
    )
}

/// Returns the error message for a search that found no stack.
pub(super) fn no_stacks_message(left_out: &[LeftOut]) -> String {
    let mut text = "no stack files found".to_owned();
    for file in left_out.iter().take(MAX_LISTED_FILES) {
        text.push_str("\n  ");
        text.push_str(&describe_skipped(file));
    }
    if left_out.len() > MAX_LISTED_FILES {
        let _ = write!(text, "\n  and {} more", left_out.len() - MAX_LISTED_FILES);
    }
    match left_out {
        [] => text + "; pass a file: swarm-plan check FILE",
        _ => text + "\nTo check a file anyway, pass it: swarm-plan check FILE",
    }
}

fn describe_skipped(file: &LeftOut) -> String {
    let reason = match &file.reason {
        Reason::MadeBase(base) => {
            format!(
                "it is deployed together with {}, which is not in the repository",
                escaped(base)
            )
        }
        other => describe_reason(other).to_owned(),
    };
    format!("not checked: {}: {reason}", escaped(&file.path))
}

fn describe_reason(reason: &Reason) -> &'static str {
    match reason {
        Reason::Development => {
            "its name, its `build` keys or a `docker compose up` show that it is for development"
        }
        Reason::NoServices => "it has no `services`",
        Reason::NoSign => "nothing deploys it, and it has no keys for a swarm",
        Reason::Sample => "it is a sample, a test or a copy of another project's file",
        Reason::Template => "it is a template that another program fills in",
        Reason::Override => "it only adds to another file, and no command names both",
        Reason::MadeBase(_) => "a file that it is deployed with is missing",
        Reason::Excluded => "the settings exclude it",
        Reason::Unreadable => "it cannot be read as YAML",
    }
}
