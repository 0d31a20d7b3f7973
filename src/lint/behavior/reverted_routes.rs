//! Decides whether a route only goes away because the deploy undoes the one that brought it.

use crate::behavior::calls::route::{Presence, RouteChange, RouteEvent};
use crate::behavior::revert::Reverts;

impl Reverts {
    /// Whether a `lost` route came with a recent deploy that this one undoes, as when that had mistyped its host name.
    /// `all` are the changes of routes that the `stack` with this name causes.
    pub fn excuse(&self, lost: &RouteChange, all: &[RouteChange], stack: &str) -> bool {
        let Some(key) = lost.key_in(stack) else { return false };
        let Some(revert) = self.of(key) else { return false };

        // The earlier address may lack the protection, and we cannot know that the last deploy was the bad one.
        let is_protected = lost.route.login != Presence::No || lost.route.filter != Presence::No;
        if is_protected && revert.restores(|path| is_router_option(path, lost, "middlewares")) {
            return false;
        }

        // Half a revert is no decision against the URL, unless it brings back the one that the commit has replaced.
        let comes_back = |other: &RouteChange| {
            other.change == RouteEvent::Appears
                && other.key_in(stack) == Some(key)
                && revert.restores(|path| configures(path, other, stack))
        };
        let is_setting = |path: &str| configures(path, lost, stack);
        revert.restores(is_setting)
            && (!revert.is_partial_for(is_setting) || all.iter().any(comes_back))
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
