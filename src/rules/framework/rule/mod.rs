//! Defines [`Rule`], a constant with a rule's properties and check function, and runs rules.

mod correction;
mod definition;
mod deployment;
mod draft;
mod findings;
mod group;
mod impact;
mod refusal;
mod run;
mod subject;

pub(crate) use definition::{Check, Rule, RulePageSource};
pub use definition::{Mark, Options};
pub use deployment::Deployment;
pub(crate) use deployment::SimulationView;
pub(crate) use findings::Findings;
pub use group::{Group, Preset};
pub(crate) use impact::{Impact, RuleImpact, Stops};
pub use subject::Subjects;
