//! Findings and fixes do not depend on the inputs of a deploy that are unknown.

mod fixes;
mod properties;
mod repositories;
