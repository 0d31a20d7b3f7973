//! Lists stacks by their labels.

use indexmap::{IndexMap, IndexSet};
use swarm_plan_core::plural::{NAMED, join_at_most, joined};

/// A label such as `shop (staging)`, in its parts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct StackLabel<'a> {
    stack: &'a str,
    environment: Option<&'a str>,
}

impl<'a> StackLabel<'a> {
    fn parse(label: &'a str) -> Self {
        let parts = label.strip_suffix(')').and_then(|it| it.split_once(" ("));
        // A list of qualifiers such as `deployed by deploy.sh:3` would be hard to read, and one of files
        // would seem to say that they are merged.
        match parts.filter(|(_, qualifier)| !qualifier.contains([' ', '.'])) {
            Some((stack, environment)) => Self { stack, environment: Some(environment) },
            None => Self { stack: label, environment: None },
        }
    }
}

/// Some stacks, the most important first. The environments of one stack are named together, as in
/// `blog and shop (staging and production)`, and each of them counts as a stack.
#[derive(Debug)]
pub struct StackList<'a>(Vec<StackLabel<'a>>);

impl<'a> StackList<'a> {
    /// Takes the labels of the stacks, and drops repeated ones.
    pub fn of<T: AsRef<str> + ?Sized + 'a>(labels: impl IntoIterator<Item = &'a T>) -> Self {
        let labels = labels.into_iter().map(|it| StackLabel::parse(it.as_ref()));
        Self(Vec::from_iter(labels.collect::<IndexSet<_>>()))
    }

    /// Names every stack, as a finding does.
    pub fn in_full(&self) -> String {
        joined(&phrases(&self.0), "and")
    }

    /// Names at most three stacks, and counts the rest.
    pub fn for_verdict(&self) -> String {
        self.at_most(NAMED)
    }

    /// Like [`Self::for_verdict`], for a verdict with little room. It names a third stack only if that takes few characters.
    pub fn for_long_verdict(&self) -> String {
        const FEWER: usize = NAMED - 1;
        if self.0.len() <= NAMED {
            join_at_most(&phrases(&self.0), FEWER, "and")
        } else {
            self.at_most(if self.only_stack().is_some() { NAMED } else { FEWER })
        }
    }

    /// Names the first `most` stacks, and counts the rest, as in `blog, shop and 2 more`. If all are environments of
    /// one stack, it is named once: `shop (staging, production and 2 more)`.
    pub fn at_most(&self, most: usize) -> String {
        if self.0.len() <= most {
            return self.in_full();
        }

        let (named, rest) = self.0.split_at(most);
        let rest = rest.len();
        match self.only_stack() {
            Some(stack) => {
                let environments: Vec<_> = named.iter().filter_map(|it| it.environment).collect();
                format!("{stack} ({} and {rest} more)", environments.join(", "))
            }
            None => format!("{} and {rest} more", phrases(named).join(", ")),
        }
    }

    /// Returns the name of the stack, if the list has only environments of one.
    fn only_stack(&self) -> Option<&'a str> {
        let stack = self.0.first()?.stack;
        self.0.iter().all(|it| it.stack == stack && it.environment.is_some()).then_some(stack)
    }
}

/// Returns a phrase for each stack, with all its environments.
fn phrases(labels: &[StackLabel]) -> Vec<String> {
    let mut stacks: IndexMap<(&str, bool), Vec<&str>> = IndexMap::new();
    for StackLabel { stack, environment } in labels.iter().copied() {
        stacks.entry((stack, environment.is_some())).or_default().extend(environment);
    }

    let phrases = stacks.iter().map(|((stack, _), environments)| match environments[..] {
        [] => (*stack).to_owned(),
        _ => format!("{stack} ({})", joined(environments, "and")),
    });
    phrases.collect()
}

#[cfg(test)]
mod tests {
    use super::StackList;

    fn in_verdict(labels: &[&str]) -> String {
        StackList::of(labels).for_verdict()
    }

    #[test]
    fn environments_of_one_stack_are_named_together() {
        let labels = ["shop (staging)", "blog", "shop (production)"];
        assert_eq!(in_verdict(&labels), "shop (staging and production) and blog");
        assert_eq!(in_verdict(&labels[..2]), "shop (staging) and blog");
        assert_eq!(in_verdict(&["shop (a.yml)", "shop (b.yml)"]), "shop (a.yml) and shop (b.yml)");
    }

    #[test]
    fn a_verdict_names_three_stacks_or_environments() {
        assert_eq!(in_verdict(&["a", "b", "c", "d"]), "a, b, c and 1 more");
        assert_eq!(
            in_verdict(&["a (x)", "a (y)", "b (x)", "b (y)"]),
            "a (x and y), b (x) and 1 more"
        );
        assert_eq!(in_verdict(&["a (w)", "a (x)", "a (y)", "a (z)"]), "a (w, x, y and 1 more)");
    }
}
