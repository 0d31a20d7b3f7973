//! Rules for team conventions and readability.
//!
//! Each module is one rule, and its header is its page in the manual.

pub(super) mod key_order;
pub(super) mod missing_label;
pub(super) mod mixed_port_syntax;
pub(super) mod port_without_quotes;
pub(super) mod services_not_sorted;
pub(super) mod volume_in_quotes;
