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
    pub(crate) fn has_changed_encrypted_values(&self, revision: &dyn Files) -> bool {
        let loaded = self.source.method.loaded_env_files.files.iter().map(|it| it.path.as_str());
        let scripts = loaded.chain(self.script()).map(|it| self.source.root.join(it));
        scripts
            .chain(self.all_env_files().map(|it| full_path(it)))
            .any(|it| revision.hides_change(&it))
    }
}

impl StackReport {
    /// Drops the findings of an earlier `revision` that may depend on a *hidden* file: one that has changed since,
    /// and whose old content is behind a filter. Nothing proves that the revision really had these findings.
    pub(super) fn drop_unproven(&mut self, deploy: &StackDeploy, revision: &dyn Files) {
        if self.findings.is_empty() {
            return;
        }

        let hidden_files: Vec<_> =
            self.files.iter().filter(|path| revision.hides_change(path)).collect();
        // Whether an env file or a script that sets variables for the deploy is hidden.
        let has_changed_encrypted_values = deploy.has_changed_encrypted_values(revision);
        if hidden_files.is_empty() && !has_changed_encrypted_values {
            return;
        }

        let is_stack_file_hidden =
            deploy.source.files.iter().any(|path| hidden_files.contains(&&full_path(path)));
        if is_stack_file_hidden {
            // Stack files are merged, so a hidden one can affect any finding.
            self.findings.clear();
            return;
        }

        let may_depend_on_hidden = |span: Span| {
            let source = self.sources.get(span.source);
            let line = source.text.lines().nth(source.line_of(span.start())).unwrap_or_default();
            let is_in_hidden_file = hidden_files.contains(&&full_path(Path::new(&source.name)));
            // For example, `image: app:${TAG}` with an encrypted `.env`.
            let may_use_hidden_value = has_changed_encrypted_values && line.contains('$');
            // The line can also refer to a hidden file by name, as in `env_file: secrets.env`.
            let mut hidden_names =
                hidden_files.iter().filter_map(|path| path.file_name()?.to_str());
            is_in_hidden_file
                || may_use_hidden_value
                || hidden_names.any(|name| line.contains(name))
        };

        self.findings.retain(|finding| {
            let mut spans = finding.related.iter().map(|label| label.span).chain([finding.span]);
            !spans.any(may_depend_on_hidden)
        });
    }
}
