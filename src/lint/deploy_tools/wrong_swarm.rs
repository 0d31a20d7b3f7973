//! A deploy that is compared with the swarm of another environment.

use crate::deploy_tools::command::SuggestedCommand;

/// The user has selected one environment, but is connected to the swarm of another.
#[derive(Clone, Debug)]
pub struct WrongSwarm {
    /// The label of the selected deploy, such as `shop (production)`.
    pub selected: String,
    /// The label of the deploy that goes to the connected swarm.
    pub connected: String,
    /// The option that reaches the right swarm, and its value.
    pub option: (&'static str, String),
}

impl WrongSwarm {
    /// Says what is wrong.
    pub fn message(&self) -> String {
        format!("this is the swarm of `{}`, and not that of `{}`", self.connected, self.selected)
    }

    /// Says how to reach the right swarm.
    pub fn help(&self) -> String {
        let (name, value) = &self.option;
        let option = SuggestedCommand::local("").option(name, value).to_string();
        format!("connect with `{}`", option.trim_start())
    }
}
