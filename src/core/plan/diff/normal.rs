//! Normalizes specs for comparison, by filling in defaults and removing values that the Engine
//! adds.

use crate::plan::diff::revealed;
use crate::plan::stored_spec::as_stored;
use crate::swarm::spec::{Ipam, NetworkSpec, ServiceSpec};

/// Normalizes a service spec for comparison with `new`.
pub(super) fn service(spec: &ServiceSpec, new: &ServiceSpec) -> ServiceSpec {
    as_stored(&revealed(spec, new), new)
}

/// The option that the Engine adds to every overlay network.
const VXLAN: &str = "com.docker.network.driver.overlay.vxlanid_list";

/// Normalizes a network spec for comparison with `new`, the spec that a deploy sends. The Engine fills in fields that
/// a stack file leaves out, and those must not count as changes.
pub(super) fn network(spec: &NetworkSpec, new: &NetworkSpec) -> NetworkSpec {
    let mut spec = spec.clone();
    if spec.driver.is_empty() {
        "overlay".clone_into(&mut spec.driver);
    }
    // A deploy sends no scope.
    spec.scope.clear();

    // If the deploy doesn't choose the IP versions, only a network with IPv6 differs from it.
    if new.enable_ipv4.is_none() {
        spec.enable_ipv4 = None;
    }
    if new.enable_ipv6.is_none() && spec.enable_ipv6 == Some(false) {
        spec.enable_ipv6 = None;
    }

    // The Engine adds its VXLAN IDs to the options of every overlay network.
    if let Some(options) = &mut spec.options {
        options.remove(VXLAN);
    }
    spec.options = spec.options.filter(|it| !it.is_empty());

    spec.ipam = spec.ipam.and_then(|ipam| configured_ipam(ipam, new));
    // A reference to a network without a name is the same as none.
    spec.config_from = spec.config_from.filter(|it| !it.network.is_empty());
    spec
}

/// Removes what the Engine has added to a network's `ipam` settings, so that they can be compared with those of `new`,
/// the spec that a deploy sends. Returns `None` if nothing remains.
fn configured_ipam(mut ipam: Ipam, new: &NetworkSpec) -> Option<Ipam> {
    if ipam.driver == "default" {
        ipam.driver.clear();
    }
    // A deploy sends only the driver and the subnets, so options and gateways are not compared.
    ipam.options = None;

    // If the stack file names no subnet, the Engine chooses one.
    let has_addresses = new.ipam.as_ref().is_some_and(|it| it.config.is_some());
    if !has_addresses && is_allocated(&ipam) {
        ipam.config = None;
    }
    for subnet in ipam.config.iter_mut().flatten() {
        subnet.gateway.clear();
    }

    let has_subnets = ipam.config.as_ref().is_some_and(|it| !it.is_empty());
    (has_subnets || !ipam.driver.is_empty()).then_some(ipam)
}

/// Whether every subnet has a gateway, which indicates that the Engine has allocated it.
fn is_allocated(ipam: &Ipam) -> bool {
    ipam.config.iter().flatten().all(|it| !it.gateway.is_empty())
}
