//! The machines on which a task of Ansible runs: the `hosts` of its play, narrowed by its `when`.

use std::sync::LazyLock;

use regex::Regex;

/// A condition that limits a task to some hosts of its play.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum HostCondition {
    /// One machine, as in `inventory_hostname == groups['managers'][0]`. Holds its name or that of its group.
    One(String),
    /// The members of a group, as in `'managers' in group_names`.
    Group(String),
    /// The first host of the play, because of `run_once`.
    First,
}

impl HostCondition {
    /// Reads the `when` condition of an Ansible task. Returns `None` unless it has one of the usual forms that limit
    /// the task to one host or to one group.
    pub(crate) fn read(condition: &str) -> Option<Self> {
        static FORMS: LazyLock<Option<[Regex; 2]>> = LazyLock::new(|| {
            let host = "(?:inventory_hostname|ansible_hostname)";
            let name = r#"['"]([\w.-]+)['"]"#;
            let group = format!(r"groups(?:\[{name}\]|\.(\w+))");
            let one = format!(r"\(?(?:{group}(?:\[0\]|\.0| *\| *first)|{name})\)?");
            Some([
                // One host: `inventory_hostname == groups['managers'][0]` or `inventory_hostname == 'node1'`.
                Regex::new(&format!("{host} *== *{one}|{one} *== *{host}")).ok()?,
                // A group: `inventory_hostname in groups['managers']` or `'managers' in group_names`.
                Regex::new(&format!("{host} +in +{group}|{name} +in +group_names")).ok()?,
            ])
        });

        let names_hosts = condition.contains("_hostname") || condition.contains("group_names");
        // With `not` or `or`, the task can also run on other hosts than the condition names.
        if !names_hosts || condition.split([' ', '(', '\n']).any(|it| matches!(it, "not" | "or")) {
            return None;
        }
        let name_in = |form: &Regex| {
            // Each spelling has its own capture group for the name, so take the first that has matched.
            let name = form.captures(condition)?.iter().skip(1).flatten().next()?;
            Some(name.as_str().to_lowercase())
        };
        let [one, group] = FORMS.as_ref()?;
        name_in(one).map(Self::One).or_else(|| name_in(group).map(Self::Group))
    }

    fn name(&self) -> Option<&str> {
        match self {
            Self::One(name) | Self::Group(name) => Some(name),
            Self::First => None,
        }
    }
}

/// Where a task runs.
#[derive(Clone, Copy)]
pub(crate) struct TaskHosts<'a> {
    /// The `hosts` of its play, such as `managers,workers`, if they are known.
    pub pattern: Option<&'a str>,
    pub condition: Option<&'a HostCondition>,
}

impl TaskHosts<'_> {
    /// Whether both versions of a task run on the same machine, although their plays name other hosts.
    pub(crate) fn keeps_host_of(self, other: Self) -> bool {
        if self.pattern == other.pattern || !self.filters().eq(other.filters()) {
            return false;
        }

        // The same group can exist in several swarms, as `managers` does in `staging` and in `production`.
        let is_same_machine = matches!(self.condition, Some(HostCondition::One(_)))
            && self.condition == other.condition;
        is_same_machine || self.widens(other) || other.widens(self)
    }

    /// Whether this play limits its task to the hosts of the `other`, or to the same first host. Without such a limit, a
    /// further group can be another swarm.
    fn widens(self, other: Self) -> bool {
        let earlier = other.groups();
        let is_limited_to_earlier =
            self.condition.and_then(HostCondition::name).is_some_and(|it| earlier.contains(&it));
        let has_same_first =
            self.condition == Some(&HostCondition::First) && self.groups().starts_with(&earlier);
        !earlier.is_empty() && (has_same_first || is_limited_to_earlier)
    }

    /// Returns the parts of the pattern that narrow it, such as `&staging` and `!workers`.
    fn filters(&self) -> impl Iterator<Item = &str> {
        self.groups().into_iter().filter(|it| it.starts_with(['&', '!']))
    }

    fn groups(&self) -> Vec<&str> {
        let Some(pattern) = self.pattern else { return Vec::new() };
        let groups: Vec<_> = pattern.split([',', ':']).map(str::trim).collect();
        // A colon also precedes the port of an address.
        let is_address = groups.iter().any(|it| it.bytes().all(|byte| byte.is_ascii_digit()));
        if is_address { vec![pattern] } else { groups }
    }
}
