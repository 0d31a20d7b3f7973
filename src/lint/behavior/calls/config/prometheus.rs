//! The targets, alert managers and remote stores of Prometheus.

use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{self, Node};

use crate::behavior::calls::call::Balancing;
use crate::behavior::calls::config::ConfigReading;

/// Reads the addresses that a `prometheus.yml` names.
pub(super) fn read(content: &str) -> ConfigReading<'_> {
    let yaml::Document { root, errors, .. } = yaml::parse(SourceId::default(), content);
    let mut reading = ConfigReading::default();
    // After a syntax error, the rest of the file may have addresses that we miss.
    if let Some(error) = errors.first() {
        reading.given_up.push(content.get(error.span.start()..).unwrap_or(content));
    }

    for job in items(&root, "scrape_configs") {
        add_job(&mut reading, content, job);
    }

    let managers = root.get("alerting").into_iter().flat_map(|it| items(it, "alertmanagers"));
    for (key, target) in managers.flat_map(targets) {
        add_address(&mut reading, content, key, target, Balancing::Any);
    }

    let stores = items(&root, "remote_write").iter().chain(items(&root, "remote_read"));
    for url in stores.filter_map(|store| store.get("url")) {
        add_address(&mut reading, content, "url", url, Balancing::Any);
    }
    reading
}

/// Adds the addresses to which Prometheus connects for one job of its `scrape_configs`.
fn add_job<'a>(reading: &mut ConfigReading<'a>, content: &'a str, job: &Node) {
    // If a relabeling rule sets `__address__`, assume that Prometheus connects there instead of to the targets, as it
    // does to ask an exporter about them.
    let sets_address = |rule: &&Node| text(rule, "target_label") == Some("__address__");
    if let Some(rule) = items(job, "relabel_configs").iter().find(sets_address) {
        // A replacement such as `$1:9100` is built from each target, and so is no fixed address.
        if let Some(address) = rule.get("replacement")
            && address.as_text().is_some_and(|it| !it.contains('$'))
        {
            add_address(reading, content, "replacement", address, Balancing::Any);
        }
        return;
    }

    // A scrape must reach each task of a service. With `/federate`, the target is another Prometheus. Assume that its
    // replicas have the same series, so that any task will do.
    let is_federation = text(job, "metrics_path") == Some("/federate");
    let balancing = if is_federation { Balancing::Any } else { Balancing::Scrape };
    for (key, target) in targets(job) {
        add_address(reading, content, key, target, balancing);
    }
}

/// Adds the address in the YAML `node`, as it is written in the file's `content`. `setting` is the key that has it, and
/// `balancing` says whether Prometheus must reach each task behind it.
fn add_address<'a>(
    reading: &mut ConfigReading<'a>,
    content: &'a str,
    setting: &'a str,
    node: &Node,
    balancing: Balancing,
) {
    let start = reading.upstreams.len();
    if node.as_text().is_some()
        && let Some(address) = content.get(node.span().range())
    {
        reading.add(setting, address);
    }
    // This is at most one upstream. For example, `add` leaves out an address whose host has a variable.
    for added in &mut reading.upstreams[start..] {
        added.balancing = balancing;
    }
}

fn text<'a>(node: &'a Node, key: &str) -> Option<&'a str> {
    node.get(key)?.as_text()
}

/// Returns the items of the list under a key.
fn items<'a>(node: &'a Node, key: &str) -> &'a [Node] {
    node.get(key).and_then(Node::as_list).unwrap_or_default()
}

/// Returns the static targets of a job and the names that it looks up, each with its key.
fn targets(job: &Node) -> impl Iterator<Item = (&'static str, &Node)> {
    let sections = [("static_configs", "targets"), ("dns_sd_configs", "names")].into_iter();
    sections.flat_map(|(section, key)| {
        items(job, section).iter().flat_map(move |it| items(it, key)).map(move |it| (key, it))
    })
}

/// Returns the byte range and the `type` of each item under `dns_sd_configs` in a file of Prometheus.
pub(crate) fn record_types(content: &str) -> Vec<(std::ops::Range<usize>, Option<String>)> {
    let root = yaml::parse(SourceId::default(), content).root;
    let managers = root.get("alerting").into_iter().flat_map(|it| items(it, "alertmanagers"));
    let jobs = items(&root, "scrape_configs").iter().chain(managers);
    // An item with a merge key can get its type from elsewhere.
    let all = jobs.flat_map(|it| items(it, "dns_sd_configs")).filter(|it| it.get("<<").is_none());
    let row = |it: &Node| {
        let kind = it.get("type").and_then(Node::as_text).map(str::to_owned);
        Some((it.get("names")?.span().range(), kind))
    };
    all.filter_map(row).collect()
}
