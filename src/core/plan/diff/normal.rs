//! Normalizes specs for comparison, by filling in defaults and removing values that the Engine
//! adds.

use crate::plan::diff::revealed;
use crate::plan::stored_spec::as_stored;
use crate::swarm::spec::{NetworkSpec, ServiceSpec};

/// Normalizes a service spec for comparison with `new`.
pub(super) fn service(spec: &ServiceSpec, new: &ServiceSpec) -> ServiceSpec {
    as_stored(&revealed(spec, new), new)
}

/// The option that the Engine adds to every overlay network.
const VXLAN: &str = "com.docker.network.driver.overlay.vxlanid_list";

/// Normalizes a network spec for comparison with `new`. Ignores subnets that the Engine chose.
pub(super) fn network(spec: &NetworkSpec, new: &NetworkSpec) -> NetworkSpec {
    let mut spec = spec.clone();
    if spec.driver.is_empty() {
        "overlay".clone_into(&mut spec.driver);
    }
    spec.scope.clear();
    if new.enable_ipv4.is_none() {
        spec.enable_ipv4 = None;
    }
    if new.enable_ipv6.is_none() && spec.enable_ipv6 == Some(false) {
        spec.enable_ipv6 = None;
    }
    if let Some(options) = &mut spec.options {
        options.remove(VXLAN);
    }
    spec.options = spec.options.filter(|it| !it.is_empty());
    let has_addresses = new.ipam.as_ref().and_then(|it| it.config.as_ref()).is_some();
    if let Some(ipam) = &mut spec.ipam {
        if ipam.driver == "default" {
            ipam.driver.clear();
        }
        ipam.options = None;
        if !has_addresses && is_allocated(ipam) {
            ipam.config = None;
        }
        for it in ipam.config.iter_mut().flatten() {
            it.gateway.clear();
        }
    }
    spec.ipam = spec.ipam.filter(|it| {
        let has_subnets = it.config.as_ref().is_some_and(|it| !it.is_empty());
        has_subnets || !it.driver.is_empty()
    });
    spec.config_from = spec.config_from.filter(|it| !it.network.is_empty());
    spec
}

/// Whether every subnet has a gateway, which indicates that the Engine has allocated it.
fn is_allocated(ipam: &crate::swarm::spec::Ipam) -> bool {
    ipam.config.iter().flatten().all(|it| !it.gateway.is_empty())
}
