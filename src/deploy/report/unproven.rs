//! Drops the findings of an earlier commit that depend on a file behind a Git filter, such as `git-crypt`.
//!
//! We cannot read the old content of such a file, so the current content stands in for it. A mistake that was just
//! added would then seem to be in the earlier commit too.

use std::path::Path;

use swarm_plan_core::source::{Files, Span};

use crate::deploy::report::StackReport;
use crate::deploy::{StackDeploy, full_path};

impl StackDeploy {
    /// Whether a file that gives values to this deploy has changed since `revision`, behind a filter.
    pub(crate) fn has_hidden_values(&self, revision: &dyn Files) -> bool {
        let loaded = self.method.loaded.files.iter().map(|it| it.path.as_str());
        let scripts = loaded.chain(self.script()).map(|it| self.root.join(it));
        scripts
            .chain(self.all_env_files().map(|it| full_path(it)))
            .any(|it| revision.hides_change(&it))
    }
}

impl StackReport {
    /// Drops the findings of a `revision` that may rest on a changed file behind a filter. Nothing shows that they are old.
    pub(super) fn drop_unproven(&mut self, deploy: &StackDeploy, revision: &dyn Files) {
        if self.findings.is_empty() {
            return;
        }

        let hidden: Vec<_> = self.files.iter().filter(|it| revision.hides_change(it)).collect();
        let has_hidden_values = deploy.has_hidden_values(revision);
        if hidden.is_empty() && !has_hidden_values {
            return;
        }

        let has_hidden_stack = deploy.files.iter().any(|it| hidden.contains(&&full_path(it)));
        let may_rest_on_hidden = |span: Span| {
            let source = self.sources.get(span.source);
            let line = source.text.lines().nth(source.line_of(span.start())).unwrap_or_default();
            let is_in_hidden_file = hidden.contains(&&full_path(Path::new(&source.name)));
            let may_use_hidden_value = has_hidden_values && line.contains('$');
            let mut hidden_names = hidden.iter().filter_map(|path| path.file_name()?.to_str());
            is_in_hidden_file
                || may_use_hidden_value
                || hidden_names.any(|name| line.contains(name))
        };

        self.findings.retain(|finding| {
            let mut spans = finding.related.iter().map(|label| label.span).chain([finding.span]);
            !has_hidden_stack && !spans.any(may_rest_on_hidden)
        });
    }
}
