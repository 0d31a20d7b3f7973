//! Loads the result as Docker would, so that no file is written that it cannot read.

use std::io;
use std::path::Path;

use swarm_plan_core::source::{Files, SourceId, clean};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::{self, Input, config_verdict};
use swarm_plan_core::yaml::{Document, Node};

use crate::deployers::compose::convert::converter::{Converter, Topic};
use crate::deployers::compose::convert::{Invalid, NewFile};

const REFUSED: Topic =
    ("Docker would refuse to deploy this as it is", "run `swarm-plan check`, which says why");

/// The disk, with the files that are about to be written.
struct Planned<'a> {
    disk: &'a dyn Files,
    files: &'a [NewFile],
}

impl Planned<'_> {
    fn text(&self, path: &Path) -> Option<&str> {
        self.files.iter().find(|it| it.path == clean(path)).map(|it| it.text.as_str())
    }
}

impl Files for Planned<'_> {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.text(path).map_or_else(|| self.disk.read(path), |it| Ok(it.into()))
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        self.text(path).map_or_else(|| self.disk.size(path), |it| Ok(it.len() as u64))
    }
}

impl Converter<'_, '_> {
    /// Fails if Docker cannot load the tree. What only a deploy refuses becomes a decision.
    pub(super) fn verify(&mut self, first: SourceId, root: &Node) -> Result<(), Invalid> {
        let working_dir = self.base().to_owned();
        let input = Input {
            files: &[first],
            working_dir: &working_dir,
            environment: &Environment::from(self.request.variables.clone()),
            interpolate: true,
            disk: &Planned { disk: self.request.disk, files: &self.files },
        };
        let document = Document { root: root.clone(), ..Document::default() };
        let stack = stack::load_documents(self.sources, &input, vec![(first, document)], None);
        if let Some(verdict) = config_verdict(&stack.problems) {
            let message = format!("Docker would refuse the result: {}", verdict.text);
            return Err(Invalid { span: verdict.at, message });
        }
        for problem in stack.problems.iter().filter(|it| it.refusal.is_some()) {
            match &problem.service {
                Some(service) => self.enter(&["services", service]),
                None => self.enter(&[]),
            }
            self.decide("", problem.span, "", REFUSED);
        }
        Ok(())
    }
}
