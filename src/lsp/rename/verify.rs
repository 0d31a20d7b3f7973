//! Checks the result of a rename before it is offered.

use serde_json::Value;
use swarm_plan_core::stack::verdict;
use swarm_plan_lint::analysis::Analysis;
use swarm_plan_lint::rules::framework::diagnostic::Severity;

use crate::lsp::files::EditorFiles;
use crate::lsp::rename::{Rename, effects};
use crate::lsp::server::Server;
use crate::lsp::symbols::{SECRETS, SymbolCategory};

impl Rename<'_> {
    /// Checks a rename by analyzing each affected stack before and after its edits.
    ///
    /// Fails with the reason if a stack gets a new error, if its specs change in more than the name, or if data would
    /// be damaged. Otherwise returns warnings about the next deploy, such as the services that will restart.
    pub(super) fn verify(&self, server: &Server) -> Result<Vec<String>, String> {
        let file_versions = [server.files(), self.applied(server.files())];
        let workspaces =
            file_versions.each_ref().map(|it| server.projects.workspace(it, &server.environment));

        let mut warnings = Vec::new();
        for job in &self.jobs {
            let deploy = job.deploy.without_nodes();
            let [before, after] = workspaces.each_ref().map(|workspace| {
                // An editor's workspace skips what it cannot read, so this does not fail.
                let inputs = deploy.clone().read_from(workspace).unwrap_or_default();
                inputs.analyze(&mut inputs.sources.clone())
            });

            self.require_same_deploy(&before, &after, &job.deploy.label())?;

            // Docker does not rename a service. It creates a new one, and the old one can keep running.
            if self.symbol.kind == SymbolCategory::Service {
                let [old, new] = &workspaces;
                warnings.extend(effects::left_running(deploy.with_unknown_variables(), old, new)?);
            }
            warnings.extend(effects::restarts(&before, &after));
        }

        warnings.sort();
        warnings.dedup();
        Ok(warnings)
    }

    /// Fails with the reason if the stack `label` gets a new error, or changes in more than the name.
    fn require_same_deploy(
        &self,
        before: &Analysis,
        after: &Analysis,
        label: &str,
    ) -> Result<(), String> {
        // Compare the numbers of errors by rule, because the rename changes their messages and positions.
        let count =
            |analysis: &Analysis, rule: &str| errors(analysis).filter(|it| *it == rule).count();
        if let Some(rule) = errors(after).find(|it| count(after, it) > count(before, it)) {
            return Err(format!(
                "the stack {label} would get the error `{rule}`, so nothing is renamed"
            ));
        }

        // `verdict` returns Docker's first error. The specs are only compared if Docker accepted the stack before.
        let is_accepted = |it: &Analysis| verdict(&it.stack.problems).is_none();
        let deploys_the_same = || {
            is_accepted(after)
                && self.comparable_spec_lines(before) == self.comparable_spec_lines(after)
        };
        if is_accepted(before) && !deploys_the_same() {
            return Err(format!(
                "more than the name would change in the stack {label}, so nothing is renamed"
            ));
        }
        Ok(())
    }

    fn applied(&self, mut files: EditorFiles) -> EditorFiles {
        for tree in &self.trees {
            let mut text = tree.text.to_string();
            let edits = self.edits.iter().filter(|((path, ..), _)| *path == tree.path);
            for ((_, start, end), new) in edits.rev() {
                text.replace_range(*start..*end, new);
            }
            files.set(tree.path.clone(), text);
        }
        files
    }

    /// Returns the sorted values of the specs with their keys. Both names are blanked wherever they may differ.
    ///
    /// The results before and after a rename are equal if only the name has changed. For example, renaming the
    /// service `redis` may change a host in a variable, but must not change `image: redis`.
    fn comparable_spec_lines(&self, analysis: &Analysis) -> Vec<String> {
        let mut all = Vec::new();
        flatten("", &serde_json::to_value(&analysis.specs).unwrap_or_default(), &mut all);
        let mut names = [self.symbol.name.as_str(), self.new];
        // The longer name is blanked first, because it can contain the other, as `db-main` contains `db`.
        names.sort_by_key(|it| it.len());

        let line = |(keys, value): (String, String)| {
            let has = |key: &str| keys.to_lowercase().contains(key);
            // Whether this value can contain the renamed name. An anchor's name is not in the specs, and a volume must
            // keep its name in the swarm to keep its data, so no value may differ for those two.
            let may_differ = match self.symbol.kind {
                SymbolCategory::Anchor | SymbolCategory::Volume => false,
                // A service's name can be a host almost anywhere, but its image and its mounts must stay the same.
                SymbolCategory::Service => {
                    !has("/containerspec/image") && !has("/containerspec/mounts")
                }
                SymbolCategory::Network => has("networks"),
                // A variable such as `PASSWORD_FILE=/run/secrets/db` can change with the name of its secret.
                SymbolCategory::Secret => has("/secrets") || value.contains(SECRETS),
                // `credential_spec` can name a config too.
                SymbolCategory::Config => has("/configs") || has("/credentialspec"),
            };
            let blank = |it: &str| it.replace(names[1], "\0").replace(names[0], "\0");
            format!("{}={}", blank(&keys), if may_differ { blank(&value) } else { value })
        };

        let mut lines: Vec<_> = all.into_iter().map(line).collect();
        lines.sort_unstable();
        lines
    }
}

fn errors(analysis: &Analysis) -> impl Iterator<Item = &'static str> {
    analysis.diagnostics.iter().filter(|it| it.severity == Severity::Error).map(|it| it.rule)
}

/// Lists the scalars below `keys`. Indexes are left out, because Docker sorts some lists by name.
fn flatten(keys: &str, value: &Value, all: &mut Vec<(String, String)>) {
    match value {
        Value::Object(map) => {
            map.iter().for_each(|(key, it)| flatten(&format!("{keys}/{key}"), it, all));
        }
        Value::Array(items) => items.iter().for_each(|it| flatten(keys, it, all)),
        scalar => all.push((keys.to_owned(), scalar.to_string())),
    }
}
