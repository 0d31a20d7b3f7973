//! The labels of `caddy-docker-proxy`.

use swarm_plan_core::stack::Stack;

use crate::behavior::proxy_networks::{PeerService, ProxyKind};

/// Whether the name of a label is `caddy` or `caddy_NUMBER`, or is below one of them. The text can
/// continue with `=` and the value.
pub(crate) fn is_label(text: &str) -> bool {
    let Some(rest) = text.strip_prefix("caddy") else { return false };
    let rest = rest.split(['.', '=']).next().unwrap_or_default();
    rest.is_empty() || rest.strip_prefix('_').is_some_and(|it| it.parse::<u32>().is_ok())
}

/// The services that run `caddy-docker-proxy`, in this stack or else in another one.
pub(crate) fn proxies(stack: &Stack) -> Vec<PeerService<'_>> {
    PeerService::find(stack, ProxyKind::Caddy)
}
