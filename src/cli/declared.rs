//! A stack as its files say it, held against what runs: which services differ, and in what.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::running::Running;
use crate::deploy::side::{self, Side};
use crate::deploy::{Contents, Inputs};
use crate::plan::diff::{self, Field, Object, Outcome};
use crate::source::Span;
use crate::stack::Stack;
use crate::swarm::newer;
use crate::swarm::spec::Specs;

/// What the files of a stack say.
pub(super) struct Declared {
    pub name: String,
    stack: Stack,
    pub specs: Specs,
}

/// The keys that differ, by service: none of them where there is no such service.
pub(super) type Differences = BTreeMap<String, Vec<String>>;

impl Declared {
    /// None where Docker refuses the files.
    pub(super) fn read(mut inputs: Inputs, running: &Running) -> Option<Self> {
        let Side { stack, mut specs } = inputs.prepare(Contents::Unread);
        if side::refusal(&stack).is_some() {
            return None;
        }
        inputs.adapt_to(running, &stack, &mut specs);
        let specs = newer::read(&specs, running.api);
        Some(Self { name: inputs.name, stack, specs })
    }

    /// The services that are not what the files say. What only the deploy knows is no difference.
    pub(super) fn differences(&self, running: &Running) -> Differences {
        let diff = diff::diff(&diff::Request {
            name: &self.name,
            stack: &self.stack,
            specs: &self.specs,
            running,
            prune: false,
            cluster: None,
        });
        let differs = |it: &&Field| {
            it.outcome > Outcome::Ignored && !it.span.is_some_and(|it| self.is_given(it))
        };
        let services = diff.changes().filter(|it| it.object == Object::Service);
        let differences = services.filter_map(|it| {
            let keys = it.fields.iter().filter(differs).map(|it| it.name.clone());
            let keys: Vec<String> = keys.collect();
            let is_other = it.outcome == Outcome::Create || !keys.is_empty();
            is_other.then(|| (it.name.clone(), keys))
        });
        differences.collect()
    }

    /// The services that run as the files say.
    pub(super) fn same(&self, running: &Running) -> BTreeSet<String> {
        let differences = self.differences(running);
        let names = self.specs.services.values().map(|it| it.name.clone());
        names.filter(|it| !differences.contains_key(it)).collect()
    }

    /// Whether only the deploy knows what stands there.
    fn is_given(&self, span: Span) -> bool {
        let holds = |it: &&Span| it.source == span.source && it.start() <= span.start();
        self.stack.given.iter().filter(holds).any(|it| span.end() <= it.end())
    }
}
