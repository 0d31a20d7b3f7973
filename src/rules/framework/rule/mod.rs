//! Defines [`Rule`], a constant with a rule's properties and check function, and runs rules.
//!
//! Start with `definition`, whose properties come from `group` and `impact`. `run` calls each check with its input,
//! such as a service or a [`StackOnCluster`]. The check reports through `findings`, or through `draft` if a finding
//! differs from the usual one of its rule. `refusal` adds Docker's own error.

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

pub use definition::Rule;
pub(crate) use definition::{Check, Mark, Options, RulePageSource};
pub(crate) use deployment::SimulationView;
pub(crate) use deployment::StackOnCluster;
pub(crate) use findings::RuleContext;
pub use group::{Group, Preset};
pub(crate) use impact::{FailureScope, Impact, RuleImpact};
pub use roles::Absence;
pub(crate) use roles::{CapacityRole, ChangeRole, Grouping};
pub(crate) use subject::Subjects;
