//! The targets, alert managers and remote stores of Prometheus.

use crate::rules::calls::call::Balancing;
use crate::rules::calls::config::{Upstream, items};
use crate::source::SourceId;
use crate::yaml::{self, Node};

pub(super) fn upstreams(content: &str) -> Vec<Upstream<'_>> {
    let root = yaml::parse(SourceId::default(), content).root;
    let mut found = Vec::new();
    for job in items(&root, "scrape_configs") {
        let sets_address = |it: &&Node| text(it, "target_label") == Some("__address__");
        // Prometheus then asks an exporter about each target.
        if let Some(rule) = items(job, "relabel_configs").iter().find(sets_address) {
            let address = rule.get("replacement");
            found.extend(address.and_then(|it| Upstream::of_node("replacement", it, content)));
            continue;
        }
        // The replicas of a Prometheus have the same series.
        let is_federation = text(job, "metrics_path") == Some("/federate");
        let balancing = if is_federation { Balancing::Any } else { Balancing::Scrape };
        found.extend(targets(job, content).into_iter().map(|it| Upstream { balancing, ..it }));
    }
    for manager in root.get("alerting").into_iter().flat_map(|it| items(it, "alertmanagers")) {
        found.extend(targets(manager, content));
    }
    for store in items(&root, "remote_write").iter().chain(items(&root, "remote_read")) {
        found.extend(store.get("url").and_then(|it| Upstream::of_node("url", it, content)));
    }
    found
}

fn text<'a>(node: &'a Node, key: &str) -> Option<&'a str> {
    node.get(key)?.as_text()
}

/// Returns the static targets of a job, and the names that it looks up.
fn targets<'a>(job: &Node, content: &'a str) -> Vec<Upstream<'a>> {
    let mut found = Vec::new();
    for (section, key) in [("static_configs", "targets"), ("dns_sd_configs", "names")] {
        let all = items(job, section).iter().flat_map(|it| items(it, key));
        found.extend(all.filter_map(|it| Upstream::of_node(key, it, content)));
    }
    found
}
