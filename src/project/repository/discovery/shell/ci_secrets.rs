//! Finds the variables that a workflow takes from its secrets.

use std::collections::BTreeSet;

use crate::repository::discovery::base::placeholder::{self, StringPart};
use crate::repository::discovery::shell::ShellState;

impl ShellState {
    /// Returns the exported variables whose whole value is an expression such as `${{ secrets.PAYMENT_KEY }}`.
    pub(in crate::repository::discovery) fn ci_secrets(&self) -> BTreeSet<String> {
        let is_secret = |value: &str| matches!(placeholder::parts(value)[..], [StringPart::Variable(name, _)] if name.starts_with("secrets."));
        let exported = self.given.iter();
        let secrets = exported.filter(|name| self.variables.get(name).is_some_and(is_secret));
        secrets.map(str::to_owned).collect()
    }
}
