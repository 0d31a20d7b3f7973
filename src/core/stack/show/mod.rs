//! The merged stack as `docker stack config` prints it: the fields of Docker's types in their
//! order, empty ones left out, mappings sorted.
//!
//! Start with `show`. The top-level objects are in this file, and the services in `service` and `deploy`.
//! `deployable` adjusts the same output so that Docker can deploy it.

mod deploy;
pub(super) mod deployable;
mod service;

use crate::source::Named;
use crate::stack::Stack;
use crate::stack::model::{
    FileObject, Flag, Labels, Network, Text, Variable, Volume, is_true, text,
};
use crate::value::duration;
use crate::yaml::emit::{self, Item};
use crate::yaml::{Node, Value};

/// Returns the output of `docker stack config` for the stack.
pub fn show(stack: &Stack) -> String {
    let mut out = ShownFields::default();
    out.text("version", &stack.version);
    let services = stack.services.iter().map(|it| (name(it), service::fields(it).item())).collect();
    out.always("services", sorted(services));
    out.section("networks", &stack.networks, network);
    out.section("volumes", &stack.volumes, volume);
    out.section("secrets", &stack.secrets, file_object);
    out.section("configs", &stack.configs, file_object);
    out.extras(&stack.extras);
    emit::document(&out.item())
}

/// The fields of one record; empty values are left out.
#[derive(Default)]
struct ShownFields {
    entries: Vec<(String, Item)>,
}

impl ShownFields {
    fn item(self) -> Item {
        Item::Map(self.entries)
    }

    fn always(&mut self, key: &str, item: Item) {
        self.entries.push((key.to_owned(), item));
    }

    /// Adds a field unless its value is empty, like Go's `omitempty`.
    fn some(&mut self, key: &str, item: Item) {
        let empty = match &item {
            Item::Null | Item::Bool(false) | Item::Int(0) => true,
            Item::Text(it) => it.is_empty(),
            Item::List(it) => it.is_empty(),
            Item::Map(it) => it.is_empty(),
            _ => false,
        };
        if !empty {
            self.always(key, item);
        }
    }

    fn text(&mut self, key: &str, text: &str) {
        self.some(key, Item::text(text));
    }

    fn word(&mut self, key: &str, it: Option<&Text>) {
        self.text(key, text(it));
    }

    fn flag(&mut self, key: &str, it: &Flag) {
        self.some(key, Item::Bool(is_true(it)));
    }

    fn texts(&mut self, key: &str, it: &[Text]) {
        self.some(key, Item::List(it.iter().map(|it| Item::text(&it.value)).collect()));
    }

    fn labels(&mut self, key: &str, it: &Labels) {
        self.some(key, labels(it));
    }

    fn variables(&mut self, key: &str, it: &[Variable]) {
        let value = |variable: &Variable| {
            let value = variable.value.as_ref().map_or(Item::Null, |it| Item::text(&it.value));
            (variable.name.value.clone(), value)
        };
        self.some(key, sorted(it.iter().map(value).collect()));
    }

    /// Adds a duration that is a pointer in Go, so that zero is printed too.
    fn duration(&mut self, key: &str, it: Option<&crate::source::Spanned<i64>>) {
        if let Some(it) = it {
            self.text(key, &duration::format(it.value));
        }
    }

    fn section<T>(&mut self, key: &str, all: &[Named<T>], item: fn(&T) -> Item) {
        self.some(key, sorted(all.iter().map(|it| (name(it), item(&it.value))).collect()));
    }

    fn extras(&mut self, extras: &[Named<Node>]) {
        let mut items: Vec<_> = extras.iter().map(|it| (name(it), node(&it.value))).collect();
        items.sort_by(|(a, _), (b, _)| emit::natural(a, b));
        self.entries.extend(items);
    }
}

fn name<T>(it: &Named<T>) -> String {
    it.name.value.clone()
}

/// Builds a mapping with its keys in the order of Docker's YAML library.
fn sorted(mut entries: Vec<(String, Item)>) -> Item {
    entries.sort_by(|(a, _), (b, _)| emit::natural(a, b));
    Item::Map(entries)
}

fn labels(it: &Labels) -> Item {
    sorted(it.iter().map(|it| (name(it), Item::text(&it.value.value))).collect())
}

/// Converts a tree for printing, with sorted keys.
fn node(it: &Node) -> Item {
    match &it.value {
        Value::Null => Item::Null,
        Value::Bool(it) => Item::Bool(*it),
        Value::Int(it) => Item::Int((*it).into()),
        Value::Uint(it) => Item::Int((*it).into()),
        Value::Float(it) => Item::Float(*it),
        Value::Timestamp(it) => Item::Raw(it.rfc3339.clone()),
        Value::Text(it) => Item::text(it),
        Value::List(items) => Item::List(items.iter().map(node).collect()),
        Value::Map(map) => {
            sorted(map.entries.iter().map(|it| (it.key.text.clone(), node(&it.node))).collect())
        }
    }
}

/// Returns a top-level network as `docker stack config` prints it, which includes `x-` keys only if it is
/// external.
///
/// The fields are added in Docker's order, and empty ones are left out, as by Go's `omitempty`.
fn network(network: &Network) -> Item {
    let mut out = ShownFields::default();
    out.word("name", network.name.as_ref());
    out.word("driver", network.driver.as_ref());
    out.labels("driver_opts", &network.driver_opts);

    let mut ipam = ShownFields::default();
    ipam.word("driver", network.ipam_driver.as_ref());
    let pool = |subnet: &Option<Text>| {
        let mut pool = ShownFields::default();
        pool.word("subnet", subnet.as_ref());
        pool.item()
    };
    ipam.some("config", Item::List(network.subnets.iter().map(pool).collect()));
    out.some("ipam", ipam.item());

    out.flag("external", &network.external);
    out.flag("internal", &network.internal);
    out.flag("attachable", &network.attachable);
    out.labels("labels", &network.labels);
    if is_true(&network.external) {
        out.extras(&network.extras);
    }
    out.item()
}

/// Returns a top-level volume as `docker stack config` prints it: in Docker's order, and without empty fields. Docker
/// prints `x-` keys other than `x-cluster-spec` only for an external volume.
fn volume(volume: &Volume) -> Item {
    let mut out = ShownFields::default();
    out.word("name", volume.name.as_ref());
    out.word("driver", volume.driver.as_ref());
    if let Some(options) = &volume.driver_opts {
        out.labels("driver_opts", options);
    }
    out.flag("external", &volume.external);
    out.labels("labels", &volume.labels);
    if let Some(spec) = &volume.cluster_spec {
        out.some("x-cluster-spec", node_in_order(spec));
    }
    if is_true(&volume.external) {
        out.extras(&volume.extras);
    }
    out.item()
}

/// Like [`node`], but keeps the keys in file order.
fn node_in_order(it: &Node) -> Item {
    match &it.value {
        Value::Map(map) => {
            let entry = |it: &crate::yaml::Entry| (it.key.text.clone(), node_in_order(&it.node));
            Item::Map(map.entries.iter().map(entry).collect())
        }
        _ => node(it),
    }
}

fn file_object(it: &FileObject) -> Item {
    let mut out = ShownFields::default();
    out.word("name", it.name.as_ref());
    out.word("file", it.file.as_ref());
    out.flag("external", &it.external);
    out.labels("labels", &it.labels);
    out.word("driver", it.driver.as_ref());
    out.labels("driver_opts", &it.driver_opts);
    out.word("template_driver", it.template_driver.as_ref());
    out.extras(&it.extras);
    out.item()
}
