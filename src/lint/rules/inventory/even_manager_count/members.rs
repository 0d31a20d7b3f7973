//! Reports an even number of replicas in a service that needs a quorum.

use swarm_plan_core::image::Kind;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::services::{known_replica_count, recognized_image};
use crate::rules::framework::rule::RuleContext;

pub(super) fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let votes = recognized_image(service).is_some_and(|it| it.product.kind == Kind::Quorum);
    let FieldValue::Known(place) = service.replicas() else { return };
    if votes
        && let Some(count) = known_replica_count(service)
        && count > 0
        && count % 2 == 0
    {
        let message = format!("{count} members do not tolerate more failures than {}", count - 1);
        context.report(place, message).help("use an odd number of replicas");
    }
}
