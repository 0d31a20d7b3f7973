//! What a deploy of an open stack would do to each service, as the command line says it.

use std::collections::BTreeMap;

use crate::deploy::Inputs;
use crate::deploy::compare::{OldState, Options, compare};
use crate::deploy::side;
use crate::lsp::before::Before;
use crate::lsp::check::Snapshot;
use crate::lsp::placement::{self, Placement};
use crate::output::{Checked, masked};
use crate::plan::diff::{Reach, Stage};
use crate::plan::{Assumptions, Policy};
use crate::stack::{Problem, Verdict};

/// What is shown above and behind the names of services.
#[derive(Debug, Default)]
pub(super) struct Outlook {
    /// What the deploy does, by the service's name in the stack file.
    pub lines: BTreeMap<String, String>,
    pub placements: Vec<Placement>,
    /// Whether the deploy ends before it comes to the services.
    pub is_refused: bool,
    /// What the stack was compared with; empty where with nothing.
    old: &'static str,
}

impl Outlook {
    /// What a deploy does to a service, and how that is known.
    pub(super) fn told(&self, service: &str) -> Option<String> {
        let line = self.lines.get(service).filter(|_| !self.old.is_empty())?;
        Some(format!("**deploy** (compared with {}): {line}", self.old))
    }
}

/// Without an old side only the inventory says something, if there is one.
pub(super) fn of(snapshot: &Snapshot, before: Option<&Before>) -> Outlook {
    if let Some(it) = side::refusal(&snapshot.analysis.stack) {
        let is_known = before.is_some() || snapshot.cluster.is_some();
        let lines = if is_known { refused(snapshot, &it) } else { BTreeMap::new() };
        return Outlook { lines, is_refused: true, ..Outlook::default() };
    }
    compared(snapshot, before).unwrap_or_else(|| {
        let placements = snapshot.placements().to_vec();
        let lines = placements.iter().map(|it| (it.service.clone(), it.counts())).collect();
        Outlook { lines, placements, ..Outlook::default() }
    })
}

/// Compares the stack with what runs. None if that is unknown.
fn compared(snapshot: &Snapshot, before: Option<&Before>) -> Option<Outlook> {
    let (live, saved);
    let (inputs, old, source): (&Inputs, _, _) = match before {
        Some(Before::Swarm(cluster, old)) => {
            live = snapshot.with_cluster((**cluster).clone());
            (&live, old, "the running swarm")
        }
        Some(Before::Commit(old)) => (snapshot, old, "the last commit"),
        None => {
            saved = OldState::swarm(snapshot.cluster.as_ref()?.running.as_deref()?.clone());
            (snapshot, &saved, "the saved swarm")
        }
    };
    let options = Options {
        policy: &Policy::default(),
        assumptions: Assumptions::default(),
        show_secrets: false,
    };
    let outlook = compare(inputs, old, options, |comparison| Outlook {
        lines: comparison.service_lines(),
        placements: comparison.plan.map(placement::of_plan).unwrap_or_default(),
        is_refused: comparison.diff.reach(Stage::Services) == Reach::Not,
        old: source,
    });
    outlook.ok()
}

/// Of a file that Docker refuses no service is deployed: those at fault say why.
fn refused(snapshot: &Snapshot, refusal: &Verdict) -> BTreeMap<String, String> {
    let sources = &snapshot.sources;
    let checked = Checked { hidden: &snapshot.hidden, ..Checked::new(sources, &[]) };
    let at = refusal.at.map(|it| sources.get(it.source).line_of(it.start()) + 1);
    let other = at.map_or("Docker refuses the file".to_owned(), |it| {
        format!("Docker refuses the file because of line {it}")
    });
    let is_first = |it: &&Problem| it.refusal.as_ref().is_some_and(|it| it.step == refusal.step);
    let stack = &snapshot.analysis.stack;
    let line = |name: &str| {
        let mut own = stack.problems.iter().filter(is_first);
        let own = own.find(|it| it.service.as_deref() == Some(name)).and_then(Problem::answer);
        let own = own.map(|it| masked(&checked, &it));
        let own = own.and_then(|it| Some(it.trim().lines().next()?.to_owned()));
        own.map_or_else(|| other.clone(), |it| format!("Docker refuses: {it}"))
    };
    let names = stack.services.iter().map(|it| it.name.value.clone());
    names.map(|it| (it.clone(), line(&it))).collect()
}
