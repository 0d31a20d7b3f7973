//! Detects a command that Docker will split into different arguments than you intended.
//!
//! ## Why
//!
//! Docker doesn't run `command` in a shell. It splits a string into words by its own rules, and
//! passes each item of a list as a single argument. A command that works in your terminal can
//! therefore fail in the container, or do only part of its work. To see how Docker splits a
//! command, run `docker stack config`.
//!
//! ## Example
//!
//! This list has only one item, so Docker looks for a program named `serve --port 80`. The task
//! fails with `executable file not found in $PATH`:
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     command: ["serve --port 80"]
//! ```
//!
//! `sh -c` expects the whole script in one argument. Docker splits this command into several, so
//! the shell only runs `sleep`:
//!
//! ```yaml bad
//! services:
//!   worker:
//!     image: example/worker:2.0
//!     entrypoint: [sh, -c]
//!     command: sleep 5 && exec work
//! ```
//!
//! Without a shell, `&&`, `|`, `>` and `$(…)` are passed to the program as ordinary arguments. For
//! example, `$(cat /run/secrets/password)` arrives as literal text instead of a password. Here,
//! `npm start` never runs:
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: node:22
//!     command: npm run migrate && npm start
//! ```
//!
//! A backslash doesn't join two lines as it would in a shell. Instead, the space after it becomes
//! part of the next argument. Inside double quotes, Docker removes the backslash, so a shell would
//! run each line as a separate command:
//!
//! ```yaml bad
//! services:
//!   cache:
//!     image: redis:8
//!     command: >
//!       redis-server \
//!       --appendonly yes
//! ```
//!
//! Docker treats a `#` after a space as the start of a comment, and drops the rest of the command.
//! If YAML has joined several lines into one, that includes all of the lines below the comment:
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     command: "serve --title Shop #1"
//! ```
//!
//! ## Fix
//!
//! For the first example, write each argument as its own list item. This also fixes the last
//! example, because a quoted list item such as `"Shop #1"` can contain `#`.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     command: [serve, --port, "80"]
//! ```
//!
//! The second and third examples need a shell. Run `sh -c`, and pass the whole script as one list
//! item.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: node:22
//!     command: [sh, -c, "npm run migrate && exec npm start"]
//! ```
//!
//! For the Redis example, remove the backslash. YAML and Docker already join the lines for you.
//!
//! ```yaml good
//! services:
//!   cache:
//!     image: redis:8
//!     command: >
//!       redis-server
//!       --appendonly yes
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/loader/loader.go` splits commands with google/shlex, and `docker
//! stack config` shows the words. POSIX, "sh": the first operand of `-c` is the command string.
//! Reported in docker/compose#12403.

mod comment;
mod line;
mod script;
mod syntax;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleImpact};

pub(crate) use syntax::shell;

pub(crate) const RULE: Rule = Rule {
    id: "command-in-one-word",
    summary: "Docker splits a command differently than expected",
    group: Group::Compose,
    severity: Severity::Warning,
    impact: RuleImpact::StopsTasks,
    check: Check::Several(&[
        Check::Service(line::check),
        Check::Service(script::check),
        Check::Service(syntax::check),
        Check::Stack(comment::check),
    ]),
    formerly: &["command-comment", "shell-runs-one-word", "shell-syntax-in-command"],
    can_rise_to: Some(Severity::Error),
    ..Rule::DEFAULT
};
