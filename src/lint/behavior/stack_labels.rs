//! Lists stacks by their labels.

use indexmap::IndexMap;
use swarm_plan_core::plural::{join_abbreviated, join_at_most};

/// Lists `most` stacks and counts the rest. The environments of one stack are named together, as in
/// `blog and shop (staging and production)`.
pub fn join_labels(labels: &[impl AsRef<str>], most: usize) -> String {
    let mut stacks: IndexMap<(&str, bool), Vec<&str>> = IndexMap::new();
    for label in labels.iter().map(AsRef::as_ref) {
        let parts = label.strip_suffix(')').and_then(|it| it.split_once(" ("));
        // A list of qualifiers such as `deployed by deploy.sh:3` would be hard to read, and one of files
        // would seem to say that they are merged.
        match parts.filter(|(_, environment)| !environment.contains([' ', '.'])) {
            Some((name, environment)) => stacks.entry((name, true)).or_default().push(environment),
            None => _ = stacks.entry((label, false)).or_default(),
        }
    }

    let names = stacks.iter().map(|((name, _), environments)| match environments[..] {
        [] => (*name).to_owned(),
        _ => format!("{name} ({})", join_abbreviated(environments)),
    });
    join_at_most(&names.collect::<Vec<_>>(), most, "and")
}

#[cfg(test)]
mod tests {
    use super::join_labels;

    #[test]
    fn environments_of_one_stack_are_named_together() {
        let labels = ["shop (staging)", "blog", "shop (production)"];
        assert_eq!(join_labels(&labels, 3), "shop (staging and production) and blog");
        assert_eq!(join_labels(&labels[..2], 3), "shop (staging) and blog");
        assert_eq!(
            join_labels(&["shop (a.yml)", "shop (b.yml)"], 3),
            "shop (a.yml) and shop (b.yml)"
        );
    }
}
