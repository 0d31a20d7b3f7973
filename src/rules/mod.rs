//! Every rule, one file each, in the directory of its group. To add one, copy a neighbour, add its name to
//! the `mod.rs` next to it and a fixture to `fixtures/rules/`, and run `UPDATE=1 cargo test project::`.
//! What Docker or the manager refuses is in the table of `refusals/` instead, with its page next to it.
//!
//! The header of the file is the rule's page: one sentence, `## Why`, `## Example`, `## Fix` and
//! `## Source`, where the behaviour can be looked up. Its fenced blocks are examples, and tests run
//! them:
//!
//! - ` ```yaml bad ` is a stack with a finding of this rule and no other; where another cannot be
//!   avoided, ` ```yaml bad also other-rule `. ` ```yaml good ` has no finding of the rule, and no
//!   error. A page has one of each at least.
//! - A block with a file's name belongs to the examples that follow, up to a block of the same
//!   name: ` ```yaml nodes.yml ` (the inventory), ` ```yaml override.yml ` (merged into the stack),
//!   ` ```yaml live.yml ` (the running swarm, which the inventory is compared with),
//!   ` ```json registry.json ` (the results of looking up images),
//!   ` ```yaml blog.yml ` (another stack, which the same script deploys),
//!   ` ```yaml old.yml ` (the stack as it was deployed; its files are looked for in `old/` first),
//!   ` ```toml settings.toml `, ` ```env web.env `. The verdict comes after the name and is on the
//!   block that has the finding: ` ```yaml nodes.yml bad `. A block without a name is `stack.yml`.
//! - A bad block belongs to them in the same way. A good one replaces its namesake and is then
//!   forgotten, so that several ways out can follow each other.
//! - ` ```console ` enters commands, with a verdict or without: `$ export NAME=value`; `$ wc -c FILE`
//!   and the line that it prints, for a file of that size; `$ unix2dos FILE`, for line ends of Windows;
//!   `$ git add FILE`, for a file that Git keeps; `$ docker stack deploy -c stack.yml NAME`,
//!   for the stack's name (`shop` without).
//! - Blocks of `sh`, `text` and `toml` without a name are only read.

mod compose;
mod image;
mod inventory;
mod network;
mod placement;
mod references;
mod resources;
mod rollout;
mod secrets;
mod security;
mod storage;
mod style;
mod suppressions;
mod swarm;
mod variables;
mod yaml;

mod amounts;
mod caddy;
mod causes;
mod constraints;
mod covered;
mod dollars;
mod entry;
mod files;
mod fixes;
mod former;
mod health;
mod hosts;
mod inventory_facts;
mod list;
mod mounts;
mod part;
mod reach;
mod refusals;
mod routing;
mod services;
mod texts;
mod traefik;
mod words;

use std::sync::LazyLock;

use crate::rule::{Rule, Subjects};

pub use causes::{GUESSING, ONE_CAUSE};
pub use covered::COVERED;
pub use entry::Entry;
pub use former::{GONE, current, is_gone};
pub use list::ALL;
pub use part::{is_of_absence, is_part};
pub use refusals::is_refusal;

/// The rules that look at anything of this, in the order of their ids.
pub fn about(there: Subjects) -> impl Iterator<Item = &'static Rule> {
    static SUBJECTS: LazyLock<Vec<(Subjects, &Rule)>> =
        LazyLock::new(|| ALL.iter().map(|it| (Subjects::of(&it.rule.check), it.rule)).collect());
    SUBJECTS.iter().filter(move |it| it.0.meet(there)).map(|it| it.1)
}

/// The rule with an id, or the one that has taken in the rule with that id.
pub fn find(id: &str) -> Option<&'static Entry> {
    let by_id = ALL.binary_search_by_key(&id, |it| it.rule.id).ok().map(|at| &ALL[at]);
    by_id.or_else(|| ALL.iter().find(|it| it.rule.formerly.contains(&id)))
}

/// The candidate that is closest to a misspelled word.
pub use words::nearest as near;

/// The id of the rule that is closest to a misspelled name.
pub fn nearest(name: &str) -> Option<&'static str> {
    words::nearest(name, ALL.iter().map(|it| it.rule.id))
}
