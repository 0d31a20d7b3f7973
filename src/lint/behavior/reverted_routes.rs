//! Decides whether a route only goes away because the deploy undoes the one that brought it.

use crate::behavior::calls::route::{Presence, RouteChange, RouteEvent};
use crate::behavior::revert::Reverts;

impl Reverts {
    /// Whether the loss of a Traefik route needs no warning, because this deploy reverts the recent one that added it,
    /// as when that had mistyped its host name.
    ///
    /// `all` are the changes of routes that the deploy of the stack named `stack` causes.
    pub fn excuse(&self, lost: &RouteChange, all: &[RouteChange], stack: &str) -> bool {
        // The deploy must revert the service of this stack that causes the loss.
        let Some(key) = lost.key_in(stack) else { return false };
        let Some(revert) = self.of(key) else { return false };

        // Still warn if the revert also takes back the middlewares of a route with a login or an IP address filter. The
        // earlier address may lack that protection.
        let is_protected = lost.route.login != Presence::No || lost.route.filter != Presence::No;
        if is_protected && revert.restores(|path| is_router_option(path, lost, "middlewares")) {
            return false;
        }

        // The route must go away because its settings get their earlier values back.
        let configures_lost_route = |path: &str| configures(path, lost, stack);
        if !revert.restores(configures_lost_route) {
            return false;
        }

        // A deploy that undoes only a part of a commit, as after a badly resolved conflict, may lose the route by
        // accident. It is only excused if the revert also brings back a route of the same service.
        let comes_back = |other: &RouteChange| {
            other.change == RouteEvent::Appears
                && other.key_in(stack) == Some(key)
                && revert.restores(|path| configures(path, other, stack))
        };
        !revert.is_partial_for(configures_lost_route) || all.iter().any(comes_back)
    }
}

/// Whether the setting with this API `path` can cause the `change` of a route in a `stack`.
fn configures(path: &str, change: &RouteChange, stack: &str) -> bool {
    let mut proxies = change.route.proxy.iter();
    let is_proxy = proxies.any(|it| it.stack == stack && change.key_in(stack) == Some(&it.service));
    let is_of_proxy =
        [".Args", ".Command", ".Env[", ".Configs[", ".Ports["].iter().any(|it| path.contains(it));
    is_router_option(path, change, "")
        || path == "Labels[traefik.enable]"
        || (is_proxy && is_of_proxy)
}

/// Whether an API `path` is a label of the router of a `change`, for an `option` that starts with this text.
fn is_router_option(path: &str, change: &RouteChange, option: &str) -> bool {
    let label = format!(".routers.{}.{option}", change.route.router);
    path.to_ascii_lowercase().contains(&label.to_ascii_lowercase())
}
