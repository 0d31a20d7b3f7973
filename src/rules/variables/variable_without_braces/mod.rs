//! Docker reads a variable differently than expected.
//!
//! ## Why
//!
//! Docker uses other rules than a shell. It prints no error, and the container gets a wrong value.
//!
//! ## Example
//!
//! Docker reads `-` and `?` after a name as in `${HOST-default}`. The text after it is a default or
//! a message, not a part of the value:
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     environment:
//!       ADDRESS: $HOST-$PORT
//! ```
//!
//! Docker replaces variables only in values, not in keys. This label has a dollar sign in its name:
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
//! Docker looks for `-` before it looks for `?`. Here it finds a variable `TAG:?set` with the
//! default `it`, so nothing is required:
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
//! A variable without a value, or with `""`, gets the value of the shell that runs the deploy. This
//! can be a private token:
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
//! Put the name in braces:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     environment:
//!       ADDRESS: ${HOST:-localhost}-${PORT:-80}
//! ```
//!
//! Write the message without `-`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: "nginx:${TAG:?set it}"
//! ```
//!
//! Unset the variable before the deploy, or remove the line from the file. For a variable in a key,
//! write the list form, in which the whole entry is a value:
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
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "variable-without-braces",
    summary: "Docker reads a variable differently than expected",
    group: Group::Variables,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Several(&[
        Check::Stack(operator::check),
        Check::Stack(message::check),
        Check::Service(empty::check),
        Check::Stack(key::check),
    ]),
    formerly: &["empty-variable-filled", "required-variable-with-hyphen", "variable-in-key"],
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits =
    Traits { can_rise_to: Some(Severity::Error), ..Traits::STOPS_NOTHING };
