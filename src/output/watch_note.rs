//! What `watch` says about a deploy that has ended well, besides that.

use std::collections::BTreeMap;

use swarm_plan_core::plan::moved::MovedTask;

use crate::output::signs::Sign;
use crate::output::text::few;

/// A remark on a deploy whose services all run.
#[derive(Clone, Debug)]
pub(crate) enum WatchNote {
    /// Swarm rolled back the last update of these services, to the version that the files have.
    RolledBack(Vec<String>),
    Moved(MovedTask),
}

impl WatchNote {
    /// Returns the sign of a deploy with these notes.
    pub(super) fn sign(notes: &[Self]) -> Sign {
        if notes.iter().any(|it| matches!(it, Self::Moved(_))) { Sign::Risk } else { Sign::Works }
    }

    /// Returns the note as sentences. `nodes` has the host names by id.
    pub(super) fn text(&self, nodes: &BTreeMap<String, String>) -> String {
        match self {
            Self::RolledBack(services) => {
                format!("The last update of {} was rolled back to this version.", few(services))
            }
            Self::Moved(MovedTask { service, volume, from, to }) => {
                let constraint = match nodes.get(from) {
                    Some(host) => format!("node.hostname == {host}"),
                    None => format!("node.id == {from}"),
                };
                let [from, to] = [from, to].map(|id| nodes.get(id).unwrap_or(id));
                format!(
                    "{service} moved from {from} to {to}, and the data of its volume {volume} stayed on \
                     {from}. The constraint `{constraint}` brings it back."
                )
            }
        }
    }
}
