//! Reads a snapshot as an inventory.

use crate::cluster::inventory::service;
use crate::cluster::snapshot::READABLE_SCHEMAS;
use crate::cluster::{
    Cluster, ListedService, ListedTask, Network, Problem, Settings, TaskState, inspect,
};
use crate::source::{Named, Spanned, ValueLocation};
use crate::yaml::{Node, Value};
use rustc_hash::FxHashMap;

/// Whether the document's `schema` identifies it as a snapshot.
pub(super) fn is_snapshot(root: &Node) -> bool {
    root.get("schema").and_then(Node::as_text).is_some_and(|it| READABLE_SCHEMAS.contains(&it))
}

/// Converts a snapshot to a cluster, with a problem for each invalid node or service.
pub(super) fn cluster(root: &Node) -> (Cluster, Vec<Problem>) {
    let empty = Node::default();
    let (mut cluster, mut problems) = inspect::nodes(root.get("nodes").unwrap_or(&empty));
    cluster.settings = settings(root);

    // A list that the snapshot lacks stays unknown.
    let list = |key: &str| root.get(key).and_then(Node::as_list);
    let networks = list("networks");
    cluster.networks = networks.map(|items| items.iter().filter_map(network).collect());
    cluster.secrets = list("secrets").map(object_names);
    cluster.configs = list("configs").map(object_names);

    if let Some(items) = list("services") {
        let services = services(items, networks.unwrap_or_default(), &mut problems);
        cluster.tasks = list("tasks").map(|items| tasks(items, &services, &cluster).into());
        cluster.services = Some(services.into());
    }
    (cluster, problems)
}

/// Reads the services, with the names of their networks instead of the IDs.
fn services(
    items: &[Node],
    networks: &[Node],
    problems: &mut Vec<Problem>,
) -> Vec<Named<ListedService>> {
    let mut services = Vec::new();
    for item in items {
        match service::inspected(item) {
            Ok(service) => services.push(service),
            Err(problem) => problems.push(problem),
        }
    }

    let names: FxHashMap<&str, &str> = networks.iter().filter_map(id_and_name).collect();
    for network in services.iter_mut().flat_map(|it| &mut it.value.spec.task_template.networks) {
        if let Some(name) = names.get(network.target.as_str()) {
            (*name).clone_into(&mut network.target);
        }
    }
    services
}

fn tasks(items: &[Node], services: &[Named<ListedService>], cluster: &Cluster) -> Vec<ListedTask> {
    let ids: FxHashMap<&str, &str> =
        services.iter().map(|it| (it.value.id.as_str(), it.name.value.as_str())).collect();
    let nodes: FxHashMap<&str, usize> =
        cluster.nodes.iter().enumerate().map(|(at, it)| (it.value.id.value.as_str(), at)).collect();
    items.iter().filter_map(|it| task(it, &ids, &nodes)).collect()
}

/// Returns the names of secrets or configs.
fn object_names(items: &[Node]) -> Vec<Spanned<String>> {
    items.iter().filter_map(|it| it.get("Spec")?.get("Name")).map(named).collect()
}

/// Reads the swarm-wide network settings from a snapshot's copy of `docker info`. A value of 0 means unset.
fn settings(root: &Node) -> Settings {
    let path = ["info", "Swarm", "Cluster"];
    let Some(node) = path.iter().try_fold(root, |node, key| node.get(key)) else {
        return Settings::default();
    };

    let number = |key: &str| match node.get(key).map(|it| (&it.value, it.place)) {
        Some((Value::Int(it), place)) if *it > 0 => Some(Spanned::new(*it, place)),
        _ => None,
    };
    let pools = node.get("DefaultAddrPool").and_then(Node::as_list).unwrap_or_default();
    // Ignore a value that is too large for a port, or for the prefix length of an IPv4 subnet.
    let port = number("DataPathPort").filter(|it| it.value <= 65535);
    let size = number("SubnetSize").filter(|it| it.value <= 32);

    Settings {
        data_path_port: port.map(|port| port.map(|number| number as u16)),
        default_addr_pool: pools.iter().map(named).collect(),
        subnet_size: size.map(|size| size.map(|bits| bits as u8)),
    }
}

fn text<'n>(node: &'n Node, key: &str) -> &'n str {
    node.get(key).and_then(Node::as_text).unwrap_or_default()
}

fn named(node: &Node) -> Spanned<String> {
    Spanned::new(node.as_text().unwrap_or_default().to_owned(), ValueLocation::at(node.span()))
}

fn id_and_name(node: &Node) -> Option<(&str, &str)> {
    Some((node.get("Id").or(node.get("ID"))?.as_text()?, node.get("Name")?.as_text()?))
}

fn network(node: &Node) -> Option<Named<Network>> {
    let at = |key: &str| Spanned::new(text(node, key).to_owned(), ValueLocation::at(node.span()));
    let ranges = node.get("IPAM").and_then(|it| it.get("Config")).and_then(Node::as_list);
    let subnet = ranges.unwrap_or_default().first().and_then(|it| it.get("Subnet")).map(named);
    let value = Network {
        driver: at("Driver"),
        scope: at("Scope"),
        attachable: node.get("Attachable").and_then(Node::as_bool).unwrap_or_default(),
        encrypted: node.get("Options").is_some_and(|it| it.get("encrypted").is_some()),
        subnet,
    };
    Some(Named { name: named(node.get("Name")?), value })
}

/// Reads an `item` of a snapshot's tasks. Returns `None` if its service is unknown, or it is not assigned to a node.
/// Both maps have IDs as their keys.
fn task(
    item: &Node,
    service_names: &FxHashMap<&str, &str>,
    node_indexes: &FxHashMap<&str, usize>,
) -> Option<ListedTask> {
    let service = service_names.get(text(item, "ServiceID"))?;
    let node_id =
        item.get("NodeID").filter(|field| field.as_text().is_some_and(|id| !id.is_empty()))?;

    let state = |word: &str| TaskState::read(word).unwrap_or(TaskState::New);
    let status = item.get("Status").map_or_default(|it| text(it, "State"));
    // 0 counts as no slot, which is what the tasks of a global service have.
    let slot = match item.get("Slot").map(|it| &it.value) {
        Some(Value::Int(it)) => u64::try_from(*it).ok().filter(|it| *it > 0),
        _ => None,
    };

    let place = ValueLocation::at(item.span());
    Some(ListedTask {
        service: Spanned::new((*service).to_owned(), place),
        node: named(node_id),
        node_index: node_indexes.get(node_id.as_text().unwrap_or_default()).copied(),
        slot,
        count: 1,
        state: state(status),
        desired: state(text(item, "DesiredState")),
    })
}

#[cfg(test)]
mod tests {
    use crate::cluster::TaskState;
    use crate::cluster::inventory::read;
    use crate::source::SourceId;
    use serde_json::json;

    #[test]
    fn reads_a_snapshot_as_an_inventory() {
        let text = json!({
            "schema": "swarm-plan/snapshot/1",
            "source": "unix:///var/run/docker.sock",
            "nodes": [{ "ID": "n1", "Spec": { "Role": "manager", "Availability": "active" },
                "Description": { "Hostname": "m1" }, "Status": { "State": "ready" } }],
            "services": [{ "ID": "s1", "Version": { "Index": 7 }, "Spec": { "Name": "shop_web",
                "TaskTemplate": { "ContainerSpec": { "Image": "nginx:1.27", "Env": null },
                    "Networks": [{ "Target": "k1" }] } } }],
            "tasks": [
                { "ID": "t1", "ServiceID": "s1", "NodeID": "n1", "Slot": 2,
                    "Status": { "State": "running" }, "DesiredState": "running" },
                { "ID": "t2", "ServiceID": "s1", "Slot": 3,
                    "Status": { "State": "pending" }, "DesiredState": "running" }],
            "networks": [{ "Id": "k1", "Name": "shop_default", "Driver": "overlay",
                "Scope": "swarm", "IPAM": { "Config": [{ "Subnet": "10.0.1.0/24" }] } }],
            "secrets": [{ "ID": "x", "Spec": { "Name": "shop_key" } }],
            "configs": [],
        });
        let (cluster, problems) = read(SourceId::default(), &text.to_string());
        assert!(problems.is_empty(), "{problems:?}");
        assert_eq!(cluster.nodes[0].name.value, "m1");
        let service = cluster.service("shop_web").map(|it| &it.value.spec.task_template);
        assert_eq!(service.map(|it| it.networks[0].target.as_str()), Some("shop_default"));
        let tasks: Vec<_> = cluster.tasks.iter().flatten().collect();
        assert_eq!(tasks.len(), 1);
        assert_eq!((tasks[0].slot, tasks[0].node_index), (Some(2), Some(0)));
        assert_eq!(tasks[0].state, TaskState::Running);
        let networks: Vec<_> = cluster.networks.iter().flatten().collect();
        assert_eq!(networks[0].subnet.as_ref().map(|it| it.value.as_str()), Some("10.0.1.0/24"));
        let names = |them: Option<Vec<crate::source::Spanned<String>>>| {
            them.map(|them| them.into_iter().map(|it| it.value).collect::<Vec<_>>())
        };
        assert_eq!(names(cluster.secrets), Some(vec!["shop_key".to_owned()]));
        assert_eq!(names(cluster.configs), Some(vec![]));
    }
}
