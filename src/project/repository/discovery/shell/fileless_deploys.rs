//! Records the deploy commands whose arguments show no stack file, as in `docker stack deploy $OPTIONS shop`.
//!
//! Without a `-c`, such a command differs little from a message that mentions one, so only those count that evidently run.

use swarm_plan_core::shell::deploy::DeployArguments;
use swarm_plan_core::shell::without_wrappers;

use crate::repository::discovery::base::script_format::{ScriptFormat, detect_script_format};
use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::interpreting::script_facts::FilelessDeploy;
use crate::repository::discovery::script::budget::COMMAND;
use crate::repository::discovery::shell::docker::runs_docker;
use crate::repository::discovery::shell::run::ShellInterpreter;

impl ShellInterpreter<'_, '_> {
    /// Records a `stack deploy` whose `arguments` show no stack file, as in `docker stack deploy $OPTIONS shop`.
    /// `words` are those before the arguments.
    ///
    /// Text that only mentions the command looks much the same, so it is recorded only if it evidently runs.
    pub(super) fn record_if_deploy_without_files(
        &mut self,
        words: &[String],
        arguments: &DeployArguments,
    ) {
        let program = words.get(without_wrappers(words).start).map_or("", |it| path::name(it));
        // `xargs` can add the `-c` options.
        let gets_more_words = words.iter().any(|it| path::name(it) == "xargs");
        // This excludes `echo docker stack deploy`, but not a program with an unknown name, such as `$DOCKER`.
        let is_run = runs_docker(words) || gets_more_words || !placeholder::is_known(program);

        let (known_names, unknown_words): (Vec<&str>, Vec<&str>) =
            arguments.names().iter().partition(|it| placeholder::is_known(it));
        // The strings of a YAML file are tried as commands, but `docker stack deploy shop` may just be a title. So
        // there, it counts only if a variable or `xargs` can supply the files.
        let may_be_title = unknown_words.is_empty()
            && !gets_more_words
            && detect_script_format(&self.place.path) == Some(ScriptFormat::Yaml);
        // The command takes one name, so more known words suggest prose, as in `docker stack deploy has failed`.
        let is_sentence = known_names.len() > 1 || may_be_title;

        if is_run && !is_sentence && arguments.value("--help").is_none() {
            self.record_fileless_deploy(known_names.first().copied());
        }
    }

    /// Records that the current command deploys unknown files as the stack `name`, unless it is documentation.
    pub(super) fn record_fileless_deploy(&mut self, name: Option<&str>) {
        let is_documentation = self.place.is_document || self.facts.is_example;
        // Finding the line takes time in proportion to the offset.
        if is_documentation || !self.facts.budget.spend(COMMAND + self.at / 16) {
            return;
        }

        self.facts.fileless_deploys.push(FilelessDeploy {
            path: self.place.path.clone(),
            line: self.place.line(self.at),
            name: name.map(str::to_owned),
            run: self.facts.run.clone(),
        });
    }
}
