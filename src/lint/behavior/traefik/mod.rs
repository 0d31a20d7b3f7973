//! What Traefik makes of a swarm: its options, and its routing table.
//!
//! A [`TraefikProxy`] is one Traefik with its options and files, which [`content`] reads. A [`ProxyView`] is its
//! routing table, which is built in Traefik's own steps:
//!
//! | step | module | what it decides |
//! |---|---|---|
//! | select | [`select`] | which services Traefik reads |
//! | decode | [`labels`], [`decode`] | whether each key exists, and its value has the right type |
//! | complete | [`implicit_defaults`] | whether each service has a port, and each router a service and a rule |
//! | merge | [`merge`] | whether definitions of one name agree |
//! | resolve | [`resolve`], [`unresolved`] | what each name refers to |
//! | build | [`values`], [`matchers`], [`shadow`], [`bypass`] | whether values and rules can work |
//!
//! Each step leaves [`fault`]s, which the rules report by their [`FaultTopic`]. [`traefik_routing_table`] has the views
//! of all proxies that a stack can see.
//!
//! Start with `tables`, which builds those views, and `judge`, which collects their faults. To compare a swarm before
//! and after a deploy, `route_change` takes two states from `swarm_state`, and `addresses` compares their routes.

mod addresses;
mod bypass;
mod content;
mod decode;
mod disabled;
pub(crate) mod fault;
mod flags;
mod form;
mod implicit_defaults;
mod judge;
pub(crate) mod labels;
pub(crate) mod links;
pub mod matchers;
mod merge;
mod placeholder;
pub mod polling;
mod proxy;
mod resolve;
pub mod route;
pub mod route_change;
mod rule;
mod running;
mod select;
mod shadow;
mod startup;
pub mod swarm_state;
pub(crate) mod tables;
mod template;
mod unresolved;
mod values;
pub(crate) mod version;
pub(crate) mod view;

pub use crate::behavior::calls::config::traefik::tree::{TraefikLocation, TraefikNode};
pub use decode::describe;
pub use fault::FaultTopic;
pub use flags::arguments;
pub use form::OptionsSyntax;
pub use labels::{TraefikLabels, TraefikObject, TraefikProtocol, TraefikSection, is_label};
pub use proxy::{TraefikProxy, is_traefik};
pub(crate) use tables::{effective_startup_options, labels_of};
pub use tables::{files, proxy_of, read, read_running, traefik_routing_table, unread_parts};
pub use view::{ProxyView, TraefikDefinition};
