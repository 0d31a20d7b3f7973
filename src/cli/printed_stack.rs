//! Hides private values in the output of `specs`, and of `config` in a terminal, and names the variables that have no value.

use std::collections::BTreeSet;
use std::io::{self, IsTerminal};
use std::sync::Arc;

use serde_json::Value;
use swarm_plan_core::private::{MASK, PrivateText, config};
use swarm_plan_core::secret::{self, Context, Text};
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::environment::DeployTimeVariables;
use swarm_plan_core::swarm::spec::{Data, Specs};
use swarm_plan_lint::analysis::vocabulary::VOCABULARY;
use swarm_plan_lint::masking::mask::{Mask, stream};
use swarm_plan_project::deploy::DeployInputs;

use crate::cli::args::StackArgs;
use crate::cli::terminal::complain;
use crate::review::text::join_abbreviated;

/// The number of keys in `configs.NAME.Data`.
const DEPTH_OF_CONTENT: usize = 3;

/// The maps of a spec whose keys come from the stack file.
const MAPS_WITH_OWN_KEYS: [&str; 4] = ["DriverOpts", "Labels", "Options", "Sysctls"];

/// The mask for a printed stack.
pub(super) struct PrintedStackMask {
    mask: Mask,
    private: Option<Arc<PrivateText>>,
}

impl PrintedStackMask {
    /// Whether the output of `config` needs a mask. A pipe or a file has the real values, because its content is deployed.
    pub(super) fn is_needed_by_config(args: &StackArgs) -> bool {
        io::stdout().is_terminal() && !args.show_secrets
    }

    /// Returns the mask of a prepared `stack`.
    pub(super) fn new(inputs: &DeployInputs, sources: &Sources, stack: &Stack) -> Self {
        let hidden = inputs.secrets(sources, stack);
        let mask = Mask::new([(sources, &hidden)].into_iter(), &VOCABULARY);
        Self { mask, private: hidden.private }
    }

    /// Masks the text of a stack file.
    pub(super) fn text(&self, text: &str) -> String {
        self.mask.document(text)
    }

    /// Replaces the values that services get from ignored env files, which can look like anything.
    pub(super) fn hide_in_stack(&self, stack: &mut Stack) {
        for entry in stack.services.iter_mut().flat_map(|it| &mut it.value.environment) {
            if let Some(value) = &mut entry.value
                && self.is_ignored(&entry.name.value, &value.value)
            {
                MASK.clone_into(&mut value.value);
            }
        }
    }

    /// Masks the JSON `document` that `swarm-plan specs` prints: the content of every secret and of each config that
    /// may be confidential, and the secrets in all other strings.
    ///
    /// `private_configs` are the names of the configs whose files Git ignores.
    pub(super) fn hide_in_specs(
        &self,
        document: &mut Value,
        specs: &Specs,
        private_configs: &BTreeSet<String>,
    ) {
        let secrets = specs.secrets.iter().map(|it| ("secrets", &it.name));
        let configs = specs.configs.iter().filter(|config| {
            // The same file can be the source of both a secret and a config.
            let repeats_secret = || specs.secrets.iter().any(|it| it.data == config.data);
            private_configs.contains(&config.name)
                || repeats_secret()
                || self.may_have_secret(&config.name, &config.data)
        });
        for (section, name) in secrets.chain(configs.map(|it| ("configs", &it.name))) {
            if let Some(data) = document[section][name].get_mut("Data") {
                *data = MASK.into();
            }
        }
        self.hide_in_strings(document, "", 0);
    }

    /// Masks the secrets in all strings of a JSON `value`, which is under `key` at this `depth` of the document. In the
    /// printed JSON, escapes could keep a secret from being recognized.
    fn hide_in_strings(&self, value: &mut Value, key: &str, depth: usize) {
        match value {
            // `hide_in_specs` decides on `configs.NAME.Data` and `secrets.NAME.Data`. The depth tells these from a
            // label called `Data`.
            Value::String(_) if key == "Data" && depth == DEPTH_OF_CONTENT => {}
            Value::String(text) => {
                *text = match text.split_once('=').filter(|_| key == "Env") {
                    // A value from an env file that Git ignores can be a secret even if it does not look like one.
                    Some((name, value)) if self.is_ignored(name, value) => format!("{name}={MASK}"),
                    _ => self.text(text),
                };
            }
            Value::Array(items) => {
                for item in items {
                    self.hide_in_strings(item, key, depth + 1);
                }
            }
            Value::Object(fields) => {
                fields.iter_mut().for_each(|(name, it)| self.hide_in_strings(it, name, depth + 1));
                // The user chooses the keys of maps such as `Labels`, so a key can contain a secret too.
                if MAPS_WITH_OWN_KEYS.contains(&key) {
                    let labels = std::mem::take(fields).into_iter();
                    *fields = labels.map(|(name, it)| (self.text(&name), it)).collect();
                }
            }
            Value::Null | Value::Bool(_) | Value::Number(_) => {}
        }
    }

    fn is_ignored(&self, name: &str, value: &str) -> bool {
        self.private.as_ref().is_some_and(|it| it.withheld.has_entry(name, value))
    }

    /// Whether the content of a config can have a password or a key. Base64 would keep it from all other masks.
    fn may_have_secret(&self, name: &str, data: &Data) -> bool {
        let Some(bytes) = data.bytes() else { return false };
        let Ok(text) = str::from_utf8(&bytes) else { return true };
        config::is_confidential(text, [name])
            || stream::is_outside(text)
            || stream::would_hide(text)
            || self.text(text) != text
            || !secret::suspects(text).is_empty()
            || !secret::find(&Text { name: None, value: text, context: Context::Config }).is_empty()
    }
}

/// Warns that the printed `stack` lacks the values of variables that are only set at deploy time, as by
/// `export TAG=$(git rev-parse HEAD)` in the deploy script. `of_deploy` describes those variables.
pub(super) fn name_missing_values(
    of_deploy: &DeployTimeVariables,
    inputs: &DeployInputs,
    stack: &Stack,
) {
    let entries = stack.services.iter().flat_map(|it| &it.environment);
    // An entry without a value, as in `environment: [TAG]`, uses the variable of that name.
    let bare = entries.filter(|it| it.value.is_none()).map(|it| &it.name.value);
    let used: BTreeSet<_> = stack.variables.iter().map(|it| &it.name).chain(bare).collect();
    let missing: Vec<_> = used
        .into_iter()
        .filter(|it| of_deploy.holds(it) && !inputs.environment.contains_key(*it))
        .collect();
    if missing.is_empty() {
        return;
    }

    // A variable that the deploy is not known to set by name can still come from an env file that only the server has.
    let sets =
        if missing.iter().all(|it| of_deploy.names.contains(*it)) { "sets" } else { "might set" };
    complain(&format!(
        "this output lacks {}, which {} {sets}; export a value, or pass `--env-file`",
        join_abbreviated(&missing),
        inputs.deploy.script().unwrap_or("the deploy"),
    ));
}
