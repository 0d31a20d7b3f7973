//! Explains the decisions of discovery in the debug log.
//!
//! The log names only files that the tree lists. Any other path is text from a script or from the
//! settings, and can contain the value of a variable.

use log::{Level, debug, log_enabled};
use swarm_plan_lint::analysis::gaps::Gap;

use crate::repository::discovery::base::deploy_facts::{DeployEvidence, DeployFacts};
use crate::repository::discovery::base::file_log::shown;
use crate::repository::discovery::base::stack_definition::{
    ExcludedStackFile, Origin, Reason, StackDefinition,
};
use crate::repository::discovery::base::tree::Tree;
use crate::repository::discovery::project::Project;

/// Logs why each stack was chosen, and why each other file was left out. `facts` belong to the stacks.
pub(crate) fn decisions(tree: &Tree, project: &Project, facts: &[DeployFacts]) {
    if !log_enabled!(Level::Debug) {
        return;
    }

    for (stack, facts) in project.stacks.iter().zip(facts) {
        let files: Vec<_> = stack.files.iter().map(|it| shown(tree, it)).collect();
        let reason = why_chosen(tree, project, stack, facts);
        debug!("discovery chooses {}, because {reason}", files.join(" + "));
    }

    for ExcludedStackFile { path, reason } in &project.left_out {
        let reason = why_left_out(project, path, reason);
        debug!("discovery leaves out {}, because {reason}", shown(tree, path));
    }
    deploy_gaps(tree, project);
}

/// Logs the deploy commands and scripts that discovery could not follow to a stack.
fn deploy_gaps(tree: &Tree, project: &Project) {
    for part in project.given_up.iter().chain(&project.unread_deploys) {
        let line = part.line.map_or_default(|line| format!(":{line}"));
        let reason = Gap::from(part.clone()).reason().unwrap_or_default();
        debug!("discovery cannot follow {}{line}: {reason}", shown(tree, &part.path));
    }
    for command in project.overview.gaps.iter().filter(|it| !it.reads.is_empty()) {
        debug!(
            "discovery cannot follow {}:{}: what it deploys is not a readable stack file",
            shown(tree, &command.script),
            command.line
        );
    }
}

/// Says why some files count as a stack, such as "deploy.sh:3 deploys it".
fn why_chosen(
    tree: &Tree,
    project: &Project,
    stack: &StackDefinition,
    facts: &DeployFacts,
) -> String {
    match &stack.from {
        Origin::Settings { path, line } => {
            format!("the settings list it in {}:{line}", shown(tree, path))
        }
        Origin::Deployed { path, line } => {
            let claim = match facts.evidence {
                DeployEvidence::Deployed => "deploys it",
                DeployEvidence::Described => "describes its deploy",
                DeployEvidence::Resembles => "might deploy it",
            };
            format!("{}:{line} {claim}", shown(tree, path))
        }
        // No command or entry names these files, so the stack was guessed.
        Origin::Look => {
            if let Some(line) = facts.comment {
                format!("the comment in line {line} describes its deploy")
            } else if stack.files.iter().any(|it| project.declarations.include(it)) {
                "the settings include it".to_owned()
            } else {
                "it looks like a stack".to_owned()
            }
        }
    }
}

fn why_left_out(project: &Project, file: &str, reason: &Reason) -> &'static str {
    match reason {
        Reason::Development => "it is for Compose or for local use",
        Reason::NoServices => "it has no services",
        Reason::NoSign if project.declarations.are_complete_at(file) => {
            "the settings do not list it"
        }
        Reason::NoSign => "nothing deploys it, and it has too few signs of Swarm",
        Reason::Sample => "it is a sample, a test or a retired copy",
        Reason::Template => "it is a template",
        Reason::Override => "it extends an unknown file",
        Reason::MadeBase(_) => "it needs a file that exists only during the deploy",
        Reason::Excluded => "the settings exclude it",
        Reason::Unreadable => "it cannot be parsed",
    }
}
