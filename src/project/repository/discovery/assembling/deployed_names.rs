//! The names under which a repository deploys its stacks, which show whether a running stack was renamed.

use std::collections::BTreeSet;

use crate::repository::discovery::base::deploy_facts::{DeployEvidence, DeployFacts};
use crate::repository::discovery::base::stack_definition::StackDefinition;

/// The stack names of a whole repository. The default claims nothing.
#[derive(Debug, Default)]
pub struct DeployedNames {
    all: BTreeSet<String>,
    /// The names whose files are never deployed under a name from a variable.
    fixed: BTreeSet<String>,
}

impl DeployedNames {
    /// Collects the names of a repository's `stacks`, from which it is decided whether a running stack was renamed.
    /// `facts` has an item for each of the `stacks`.
    pub fn of(stacks: &[StackDefinition], facts: &[DeployFacts]) -> Self {
        let deployed =
            || stacks.iter().zip(facts).filter(|(_, it)| it.evidence == DeployEvidence::Deployed);
        // A deploy with an unknown name may be that of any running stack.
        if deployed().any(|(stack, _)| stack.name.is_none()) {
            return Self::default();
        }

        // With `docker stack deploy -c stack.yml "$NAME"`, that file can run under any name. So a stack with that file
        // adds no name to `fixed`.
        let variable = deployed().filter(|(_, stack_facts)| {
            stack_facts.routes.iter().any(|route| route.has_variable_name)
        });
        let reused_files: BTreeSet<_> = variable.flat_map(|(stack, _)| &stack.files).collect();
        let fixed =
            deployed().filter(|(stack, _)| !stack.files.iter().any(|it| reused_files.contains(it)));
        Self {
            all: stacks.iter().filter_map(|it| it.name.clone()).collect(),
            fixed: fixed.filter_map(|(stack, _)| stack.name.clone()).collect(),
        }
    }

    /// Whether the repository always deploys a stack as `new`, and deploys none as `old`.
    pub(crate) fn may_have_renamed(&self, old: &str, new: &str) -> bool {
        self.fixed.contains(new) && !self.all.contains(old)
    }
}
