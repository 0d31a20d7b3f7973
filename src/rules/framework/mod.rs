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

pub(crate) mod acceptance;
pub(crate) mod age;
pub(crate) mod assumption;
pub(crate) mod captions;
pub(crate) mod change;
pub(crate) mod collected;
pub(crate) mod curly_quotes;
pub(crate) mod diagnostic;
pub(crate) mod duplicates;
pub(crate) mod edit;
pub(crate) mod finding;
pub(crate) mod found;
pub(crate) mod identity;
pub(crate) mod invisible;
pub(crate) mod paths;
pub(crate) mod rule;
pub(crate) mod shared_cause;
pub(crate) mod suppression;
pub(crate) mod unchecked_reason;
