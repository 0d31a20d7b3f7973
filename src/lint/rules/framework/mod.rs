//! The types that rules are made of.
//!
//! Start with `rule/`, which defines a rule and calls its checks, and then read `finding/`, which has the type of
//! a finding. The other modules follow a finding from its rule to the report:
//!
//! - `diagnostic` has what the user sees, and `edit/` builds its fix. `change` has more input for rules about
//!   changes.
//! - `collected` gathers the findings of a stack, `found` limits their number, and `shared_cause` combines them.
//! - `assumption` decides the severity. `suppression` and `acceptance` apply ignore comments.
//! - `paths`, `identity` and `age` relate a finding to another version, and `duplicates` to other stacks.
//!
//! Apart from these, `captions` prepares the page of a rule, and `invisible` detects invisible characters.

pub mod acceptance;
pub mod age;
pub mod assumption;
pub(crate) mod captions;
pub mod change;
pub mod changed_file_gap_reason;
pub mod collected;
pub(crate) mod curly_quotes;
pub mod diagnostic;
pub mod duplicates;
pub mod edit;
pub mod finding;
pub mod found;
pub mod identity;
pub mod invisible;
pub(crate) mod paths;
pub mod restore;
pub mod rule;
pub(crate) mod shared_cause;
pub mod suppression;
