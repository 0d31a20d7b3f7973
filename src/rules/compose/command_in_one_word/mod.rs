//! Docker splits a command differently than expected.
//!
//! ## Why
//!
//! Docker splits a string into words, but not the items of a list. It does not start a shell,
//! unless the command contains one. `docker stack config` shows the words.
//!
//! ## Example
//!
//! The list item is one word, so Docker looks for a program with this long name. The task fails
//! with `executable file not found in $PATH`:
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     command: ["serve --port 80"]
//! ```
//!
//! After `sh -c`, the next word is the whole script. Docker splits the command, so the shell runs
//! only `sleep`:
//!
//! ```yaml bad
//! services:
//!   worker:
//!     image: example/worker:2.0
//!     entrypoint: [sh, -c]
//!     command: sleep 5 && exec work
//! ```
//!
//! Without a shell, `&&`, `|`, `>` and `$(…)` are arguments of the program. The second command
//! never runs, and a password becomes the text `$(cat /run/secrets/password)`:
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: node:22
//!     command: npm run migrate && npm start
//! ```
//!
//! Without a shell, a backslash does not join two lines. The space after it becomes a part of the
//! next word. In double quotes, Docker removes the backslash, and a shell reads each line as a
//! separate command:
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
//! Docker ignores the text after ` #`. If YAML joins the lines, this includes all lines below a
//! comment:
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
//! Write one item for each word:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     command: [serve, --port, "80", --title, "Shop #1"]
//! ```
//!
//! Pass a script to a shell, as one item:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: node:22
//!     command: [sh, -c, "npm run migrate && exec npm start"]
//! ```
//!
//! Remove backslashes at the end of lines. YAML and Docker already join the lines:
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
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};

pub(crate) use syntax::shell;

pub(crate) const RULE: Rule = Rule {
    id: "command-in-one-word",
    summary: "Docker splits a command differently than expected",
    group: Group::Compose,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Several(&[
        Check::Service(line::check),
        Check::Service(script::check),
        Check::Service(syntax::check),
        Check::Stack(comment::check),
    ]),
    formerly: &["command-comment", "shell-runs-one-word", "shell-syntax-in-command"],
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits =
    Traits { can_rise_to: Some(Severity::Error), ..Traits::STOPS_TASKS };
