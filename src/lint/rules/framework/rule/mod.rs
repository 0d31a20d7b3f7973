//! Defines [`Rule`], a constant with a rule's properties and check function, and runs rules.
//!
//! Start with `definition`, whose properties come from `group` and `impact`. `run` calls each check with its input,
//! such as a service or a [`StackOnCluster`]. The check reports through `findings`, or through `draft` if a finding
//! differs from the usual one of its rule. `refusal` adds Docker's own error, and `surroundings` answers
//! questions about the deploy.

mod correction;
mod definition;
mod deployment;
mod draft;
mod findings;
mod group;
mod impact;
mod refusal;
mod roles;
mod run;
mod subject;
mod surroundings;
mod tag;

pub use definition::Rule;
pub use definition::{Check, Mark, Options, RulePageSource};
pub use deployment::SimulationView;
pub use deployment::StackOnCluster;
pub use findings::RuleContext;
pub use group::{Group, Preset};
pub use impact::{FailureScope, Impact, RuleImpact};
pub use roles::Absence;
pub use roles::{CapacityRole, ChangeRole, Grouping};
pub use run::CheckedStack;
pub use subject::Subjects;
pub use surroundings::Surroundings;
pub use tag::RuleTag;
