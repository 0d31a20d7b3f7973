//! A short report of how a swarm differs from a repository, suitable for a chat message or a cron
//! mail.

use std::io;
use std::sync::Arc;

use swarm_plan_core::plural::count;
use termcolor::WriteColor;

use crate::analysis::not_checked::NotChecked;
use crate::analysis::outcome;
pub use crate::change::history::Origin;
use crate::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use crate::output::not_checked;
use crate::output::plan::TerminalPage;
use crate::output::status_symbols::Sign;
use crate::output::text::few;
use crate::output::watch::NO_NETWORKS;

/// The difference between a stack's files and the running stack.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StackDrift {
    pub name: String,
    pub state: Drifted,
}

/// How a stack differs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Drifted {
    No,
    /// Docker refuses the files, so there is nothing to compare.
    Refused,
    /// The stack is not running. Holds the names of its files.
    NotDeployed(Vec<String>),
    /// The stack is running, but has no file. Holds the names of its services.
    NoFile(Vec<String>),
    Services(Vec<ServiceDrift>),
}

/// A service that differs from its definition in the files.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServiceDrift {
    pub name: String,
    /// The keys that differ. Empty if the service does not exist in the swarm.
    pub keys: Vec<String>,
    pub origin: Origin,
}

/// A whole swarm, compared with the files.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Drift {
    pub stacks: Vec<StackDrift>,
    /// Whether the manager allowed reading the networks, so that they were compared too.
    pub with_networks: bool,
}

/// What the outcomes of the stacks add to a [`Drift`].
#[derive(Clone, Debug, Default)]
pub(crate) struct DriftExtras {
    /// The worst sign of a deploy of each stack.
    pub sign: outcome::DeployStatus,
    /// Whether such a deploy adds a finding at the level of `--fail-on`.
    pub adds_too_much: bool,
    /// The services and stacks that need attention although they match their files, each with the reason.
    pub troubles: Vec<(String, String)>,
    /// The host names of the workers that are down. They do not decide the exit code.
    pub lost_workers: Vec<String>,
    /// The secrets and configs whose content the swarm does not show.
    pub unread: Vec<String>,
    pub not_checked: NotChecked,
    /// The swarm that suggested commands reach.
    pub swarm: Arc<SwarmSelection>,
}

impl Drift {
    /// Writes a line for each service and stack that differs.
    pub fn write(&self, width: usize, out: &mut dyn WriteColor) -> io::Result<()> {
        self.write_with(&DriftExtras::default(), width, out)
    }

    /// Like `write`, with the extras.
    pub(crate) fn write_with(
        &self,
        extras: &DriftExtras,
        width: usize,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        self.differences(extras, &mut TerminalPage { out, width })?;
        not_checked::human(&extras.not_checked, width, out)
    }

    /// Writes the verdict, a line for each difference or trouble, and the command that shows the details.
    fn differences(&self, extras: &DriftExtras, page: &mut TerminalPage) -> io::Result<()> {
        let workers =
            extras.lost_workers.iter().map(|it| (it.clone(), "this worker is down".to_owned()));
        let troubles: Vec<_> = extras.troubles.iter().cloned().chain(workers).collect();
        let differs = self.stacks.iter().filter(|it| it.state != Drifted::No);
        let differs: Vec<&StackDrift> = differs.collect();

        let all = count(self.stacks.len(), "stack");
        if differs.is_empty() && troubles.is_empty() {
            page.verdict(Sign::Works, &format!("{all}: the swarm matches the stack files"))?;
            return self.limits(extras, page);
        }

        let verb = if differs.len() == 1 { "differs" } else { "differ" };
        let verdict = match differs.len() {
            0 => format!("{all}: no differences from the files, but the swarm needs attention"),
            1 if self.stacks.len() == 1 => format!("{} differs from the files", differs[0].name),
            number => format!("{number} of {all} {verb} from the files"),
        };
        page.verdict(extras.sign.max(outcome::DeployStatus::Risk).into(), &verdict)?;
        self.limits(extras, page)?;

        page.blank()?;
        let lines: Vec<(String, String)> =
            differs.iter().flat_map(|it| lines(&extras.swarm, it)).chain(troubles).collect();
        page.items(0, &lines, usize::MAX)?;

        let is_compared = |it: &&&StackDrift| matches!(it.state, Drifted::Services(_));
        let Some(first) = differs.iter().find(is_compared) else { return Ok(()) };
        page.blank()?;
        let next = SuggestedCommand::reading_swarm(&extras.swarm, "diff --live")
            .with_same_inputs()
            .option("-s", &first.name);
        page.command(0, &format!("For details, run: {next}"))
    }

    /// Writes what could not be compared.
    fn limits(&self, extras: &DriftExtras, page: &mut TerminalPage) -> io::Result<()> {
        if !extras.unread.is_empty() {
            let names = few(&extras.unread);
            page.line(
                0,
                &format!(
                    "The content of {names} cannot be compared, because Swarm does not reveal secrets."
                ),
            )?;
        }
        if self.with_networks { Ok(()) } else { page.line(0, NO_NETWORKS) }
    }
}

fn lines(swarm: &SwarmSelection, stack: &StackDrift) -> Vec<(String, String)> {
    let text = match &stack.state {
        Drifted::No => return Vec::new(),
        Drifted::Refused => format!(
            "Docker will reject the files; see `{}`",
            SuggestedCommand::swarm_plan(swarm, "check").with_same_inputs()
        ),
        Drifted::NotDeployed(files) => format!("is not deployed ({})", few(files)),
        Drifted::NoFile(services) => {
            format!("is running, but has no stack file ({})", few(services))
        }
        Drifted::Services(them) => {
            return them.iter().map(|it| (it.name.clone(), service(it))).collect();
        }
    };
    vec![(stack.name.clone(), text)]
}

fn service(service: &ServiceDrift) -> String {
    if service.keys.is_empty() {
        return "does not exist".to_owned();
    }
    let keys = few(&service.keys);
    match &service.origin {
        Origin::Unknown => keys,
        Origin::Revision { id, day } => format!("{keys}: runs revision {id} of {day}"),
        Origin::ByHand => format!("{keys}: changed by hand (no commit has the running value)"),
        Origin::NotIn(count) => {
            format!("{keys}: none of the last {count} revisions has this value")
        }
    }
}
