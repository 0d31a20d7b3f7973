//! Detects a variable that Docker will interpret differently than you might expect.
//!
//! ## Why
//!
//! Docker's variable syntax looks like a shell's, but follows different rules. In the cases below,
//! the container gets the wrong value, and Docker doesn't print an error.
//!
//! ## Example
//!
//! This value is meant to join a host and a port. However, Docker treats a `-` or `?` after a
//! variable's name as the start of a default or an error message, even without braces. It reads
//! `$PORT` as the default for `HOST`.
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     environment:
//!       ADDRESS: $HOST-$PORT
//! ```
//!
//! Docker substitutes variables in values, but not in keys. The name of this label will contain the
//! literal text `${NAME}`:
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       labels:
//!         com.example.${NAME}.on: "yes"
//! ```
//!
//! `${TAG:?message}` makes a variable required, but not if the message contains a `-`. Docker reads
//! this expression as a variable named `TAG:?set` with the default `it`, so the image becomes
//! `nginx:it` even if `TAG` is set:
//!
//! ```console
//! $ export TAG=1.27
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: "nginx:${TAG:?set-it}"
//! ```
//!
//! If an `environment` entry has no value or is `""`, Docker fills it in from the shell where you
//! deploy. This can pass a private value, such as a token, to the container:
//!
//! ```console
//! $ export HTTP_PROXY=http://proxy.example.com:3128
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     environment:
//!       HTTP_PROXY: ""
//! ```
//!
//! ## Fix
//!
//! For `ADDRESS`, put each variable's name in braces. The defaults that are added here are
//! optional.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     environment:
//!       ADDRESS: ${HOST:-localhost}-${PORT:-80}
//! ```
//!
//! For `TAG`, write the error message without a `-`.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: "nginx:${TAG:?set it}"
//! ```
//!
//! For `HTTP_PROXY`, remove the entry, or unset the variable in your shell before you deploy.
//!
//! For the label, switch to the list syntax, in which Docker substitutes variables in the whole
//! entry.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       labels:
//!         - com.example.${NAME:-web}.on=yes
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2. `cli/compose/template/template.go` replaces variables,
//! `cli/compose/interpolation/interpolation.go` skips keys, and `resolveEnvironment` in
//! `cli/compose/loader/loader.go` fills empty variables. Reported in compose-spec/compose-go#663.

mod empty;
mod key;
mod message;
mod operator;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "variable-without-braces",
    summary: "Docker reads a variable differently than expected",
    group: Group::Variables,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Several(&[
        Check::Stack(operator::check),
        Check::Stack(message::check),
        Check::Service(empty::check),
        Check::Stack(key::check),
    ]),
    formerly: &["empty-variable-filled", "required-variable-with-hyphen", "variable-in-key"],
    can_rise_to: Some(Severity::Error),
    ..Rule::DEFAULT
};
