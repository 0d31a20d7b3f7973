//! Detects an `environment` item that has no variable name before the `=`.
//!
//! ## Why
//!
//! `docker stack deploy` accepts the item, but the nodes reject the service's tasks with
//! `invalid environment variable`.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     environment:
//!       - =production
//! ```
//!
//! ## Fix
//!
//! Add the variable's name, or remove the item:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     environment:
//!       - STAGE=production
//! ```
//!
//! ## Source
//!
//! moby/moby, `daemon/pkg/opts/env.go`.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "variable-without-name",
    summary: "environment variable has no name",
    group: Group::Compose,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// The longest value that a message repeats, in bytes.
const LONGEST_WORD: usize = 12;

/// Reports an item of `environment` without a name, such as `=production`.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let nameless = service.environment.iter().filter(|it| it.name.value.is_empty());
    // `${NAME}=production` has a name, even if it looks empty because we don't know the value of `NAME`.
    for variable in
        nameless.filter(|it| !it.place.is_unset() && !FieldValue::of(&it.name).is_unknown())
    {
        // The message quotes the value only if it is a short word that is written in the stack file. Without a name to
        // judge by, anything else could be a secret.
        let value = text(variable.value.as_ref());
        let is_plain = (1..=LONGEST_WORD).contains(&value.len())
            && value.bytes().all(|it| it.is_ascii_lowercase())
            && variable.env_file.is_none()
            && !variable.place.is_interpolated();
        let subject = if is_plain {
            format!("the variable with the value {}", backticked(value))
        } else {
            "a variable".to_owned()
        };

        context
            .report(variable.place, format!("{subject} has no name"))
            .note("The nodes will reject every task of the service.")
            .help("write the name before `=`, or remove the item");
    }
}
