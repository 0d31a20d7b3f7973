//! The targets, alert managers and remote stores of Prometheus.

use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{self, Node};

use crate::models::calls::call::Balancing;
use crate::models::calls::config::Reading;

pub(super) fn read(content: &str) -> Reading<'_> {
    let yaml::Document { root, errors, .. } = yaml::parse(SourceId::default(), content);
    let mut reading = Reading::default();
    if let Some(error) = errors.first() {
        reading.given_up.push(content.get(error.span.start()..).unwrap_or(content));
    }

    let mut add = |setting, node: &Node, balancing| {
        let start = reading.upstreams.len();
        if node.as_text().is_some()
            && let Some(address) = content.get(node.span().range())
        {
            reading.add(setting, address);
        }
        reading.upstreams[start..].iter_mut().for_each(|it| it.balancing = balancing);
    };

    for job in items(&root, "scrape_configs") {
        let sets_address = |it: &&Node| text(it, "target_label") == Some("__address__");
        // Prometheus then asks an exporter about each target.
        if let Some(rule) = items(job, "relabel_configs").iter().find(sets_address) {
            // A replacement with a group of the pattern is made from the target.
            if let Some(address) = rule.get("replacement")
                && address.as_text().is_some_and(|it| !it.contains('$'))
            {
                add("replacement", address, Balancing::Any);
            }
            continue;
        }

        // The replicas of a Prometheus have the same series.
        let is_federation = text(job, "metrics_path") == Some("/federate");
        let balancing = if is_federation { Balancing::Any } else { Balancing::Scrape };
        targets(job).for_each(|(key, it)| add(key, it, balancing));
    }

    for manager in root.get("alerting").into_iter().flat_map(|it| items(it, "alertmanagers")) {
        targets(manager).for_each(|(key, it)| add(key, it, Balancing::Any));
    }
    for store in items(&root, "remote_write").iter().chain(items(&root, "remote_read")) {
        store.get("url").into_iter().for_each(|it| add("url", it, Balancing::Any));
    }
    reading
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
