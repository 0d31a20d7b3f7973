//! Accounting for generic resources, such as GPUs, which are either counted or named.
//!
//! `SwarmKit`: `api/genericresource/resource_management.go`.

use crate::cluster::{Amount, Node};
use crate::scheduler::demand::GenericDemand;
use std::collections::VecDeque;

/// The unreserved resources of one kind on a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pool<'a> {
    pub kind: &'a str,
    pub left: Left<'a>,
}

/// The unreserved amount of a generic resource.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Left<'a> {
    Count(i64),
    /// Named resources, in the order in which they are assigned.
    Names(VecDeque<&'a str>),
}

impl Left<'_> {
    /// Returns the number of unreserved resources.
    pub fn count(&self) -> i64 {
        match self {
            Self::Count(count) => *count,
            Self::Names(names) => names.len() as i64,
        }
    }
}

/// Returns one pool for each kind of resource on `node`, merging entries of the same kind.
pub(super) fn of<'a>(node: &'a Node) -> Vec<Pool<'a>> {
    let mut pools: Vec<Pool<'a>> = Vec::new();
    for resource in &node.generic_resources {
        let known = pools.iter_mut().find(|pool| pool.kind == resource.kind);
        match (known.map(|it| &mut it.left), &resource.amount) {
            (Some(Left::Count(left)), Amount::Count(more)) => *left = left.saturating_add(*more),
            (Some(Left::Names(left)), Amount::Named(more)) => {
                left.extend(more.iter().map(String::as_str));
            }
            // The first entry decides whether a kind is counted or named.
            (Some(_), _) => {}
            (None, Amount::Count(count)) => {
                pools.push(Pool { kind: &resource.kind, left: Left::Count(*count) });
            }
            (None, Amount::Named(names)) => {
                let names = names.iter().map(String::as_str).collect();
                pools.push(Pool { kind: &resource.kind, left: Left::Names(names) });
            }
        }
    }
    pools
}

/// Whether `pools` can satisfy one request, ignoring the task's other requests.
pub(super) fn has(pools: &[Pool], want: &GenericDemand) -> bool {
    let pool = pools.iter().find(|it| it.kind == want.kind);
    want.count.is_some_and(|count| pool.is_some_and(|it| count <= it.left.count()))
}

/// Reserves as much of each request as is available. Returns the named resources that were
/// assigned.
///
/// A node offers each kind either as a count, such as `gpu: 2`, or by name, such as `gpu: [a, b]`. A pool that
/// is used up is removed from `pools`.
pub(super) fn take<'a>(pools: &mut Vec<Pool<'a>>, wants: &[GenericDemand]) -> Vec<Named<'a>> {
    let mut taken = Vec::new();
    for want in wants {
        let Some(index) = pools.iter().position(|it| it.kind == want.kind) else { continue };
        let count = want.count.unwrap_or_default();
        let kind = pools[index].kind;
        let is_used_up = match &mut pools[index].left {
            Left::Count(left) => {
                *left = left.saturating_sub(count);
                // A request for nothing leaves even an empty pool in place.
                *left <= 0 && count > 0
            }
            Left::Names(names) => {
                // A request for zero takes all names, because Swarm's loop never reaches its exit
                // condition.
                let number = if count == 0 { names.len() } else { count.max(0) as usize };
                let number = number.min(names.len());
                taken.extend(names.drain(..number).map(|name| Named { kind, name }));
                names.is_empty()
            }
        };

        if is_used_up {
            pools.remove(index);
        }
    }
    taken
}

/// Gives the generic resources of a task, such as GPUs, back to the `pools` of its node. `wants` are the task's
/// requests, and `names` is the value that [`take`] returned for them.
///
/// A node offers each kind either by name or as a count. [`take`] removes a pool that is used up, so this creates it
/// again if necessary.
pub(super) fn give<'a>(
    pools: &mut Vec<Pool<'a>>,
    wants: &[GenericDemand<'a>],
    names: &[Named<'a>],
) {
    for named in names {
        match pools.iter_mut().find(|pool| pool.kind == named.kind).map(|pool| &mut pool.left) {
            Some(Left::Names(left)) => left.push_back(named.name),
            // A counted pool hands out no names.
            Some(Left::Count(_)) => {}
            None => pools.push(Pool { kind: named.kind, left: Left::Names([named.name].into()) }),
        }
    }

    // Give back the counted resources. A request that was served with names has been given back above.
    for want in wants {
        let Some(count) = want.count.filter(|it| *it > 0) else { continue };
        let is_named = names.iter().any(|it| it.kind == want.kind);
        match pools.iter_mut().find(|pool| pool.kind == want.kind).map(|pool| &mut pool.left) {
            Some(Left::Count(left)) => *left = left.saturating_add(count),
            None if !is_named => pools.push(Pool { kind: want.kind, left: Left::Count(count) }),
            _ => {}
        }
    }
}

/// A named resource that is assigned to a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Named<'a> {
    pub kind: &'a str,
    pub name: &'a str,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::Generic;

    fn node() -> Node {
        let names = ["a", "b", "c"].map(str::to_owned).to_vec();
        let disks = Generic { kind: "SSD".to_owned(), amount: Amount::Count(3) };
        let cards = Generic { kind: "GPU".to_owned(), amount: Amount::Named(names) };
        Node { generic_resources: vec![disks, cards], ..Node::default() }
    }

    fn want(kind: &str, count: i64) -> GenericDemand<'_> {
        GenericDemand { kind, count: Some(count) }
    }

    #[test]
    fn two_requests_of_a_kind_are_each_checked_alone() {
        let node = node();
        let pools = of(&node);
        assert!(has(&pools, &want("SSD", 3)) && !has(&pools, &want("SSD", 4)));
        assert!(has(&pools, &want("GPU", 3)) && !has(&pools, &want("gpu", 1)));
        assert!(!has(&pools, &GenericDemand { kind: "GPU", count: None }));
    }

    #[test]
    fn names_are_assigned_in_order_and_empty_pools_are_removed() {
        let node = node();
        let mut pools = of(&node);
        let taken = take(&mut pools, &[want("GPU", 2), want("SSD", 3)]);
        assert_eq!(taken.iter().map(|it| it.name).collect::<Vec<_>>(), ["a", "b"]);
        assert!(!has(&pools, &want("SSD", 0)) && has(&pools, &want("GPU", 1)));
        give(&mut pools, &[want("GPU", 2), want("SSD", 3)], &taken);
        assert!(has(&pools, &want("SSD", 3)) && has(&pools, &want("GPU", 3)));
        assert_eq!(take(&mut pools, &[want("GPU", 0)]).len(), 3);
    }
}
