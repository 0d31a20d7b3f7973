//! Rules that check suppression comments.
//!
//! Each module is one rule. Start with `rules/framework/suppression.rs`, which parses and applies the comments.

pub(super) mod ignore_without_reason;
pub(super) mod malformed_ignore;
pub(super) mod unknown_rule_in_ignore;
pub(super) mod unused_ignore;
