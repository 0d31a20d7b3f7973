//! The relative links and anchors of all documentation lead somewhere.

use std::fs;
use std::path::PathBuf;

use regex::Regex;

use crate::manual::pages;
use crate::support::{read, root};

/// Returns the lines of a page that are not in code blocks.
fn prose(page: &str) -> impl Iterator<Item = &str> {
    let mut is_code = false;
    page.lines().filter(move |line| {
        is_code ^= line.trim_start().starts_with("```");
        !is_code
    })
}

/// Returns the anchors that GitHub makes of the headings.
fn anchors(page: &str) -> impl Iterator<Item = String> {
    prose(page).filter(|it| it.starts_with('#')).map(|heading| {
        let text = heading.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
        text.chars().filter(|it| it.is_alphanumeric() || "-_".contains(*it)).collect()
    })
}

fn documents() -> Vec<PathBuf> {
    let others = [
        "README.md",
        "CHANGELOG.md",
        ".github/CONTRIBUTING.md",
        ".github/RELEASING.md",
        "tests/README.md",
        "src/rules/README.md",
    ];
    let editors = fs::read_dir(root().join("editors")).unwrap();
    let editors = editors.map(|it| it.unwrap().path().join("README.md")).filter(|it| it.exists());
    pages().into_iter().chain(others.map(|it| root().join(it))).chain(editors).collect()
}

#[test]
fn links_lead_somewhere() {
    let (link, code) = (Regex::new(r"\]\(([^)\s]+)\)").unwrap(), Regex::new("`[^`]*`").unwrap());
    let mut broken = Vec::new();
    for path in documents() {
        let text: String = prose(&read(&path)).map(|it| code.replace_all(it, "") + "\n").collect();
        for (_, [target]) in link.captures_iter(&text).map(|it| it.extract()) {
            let (file, anchor) = target.split_once('#').unwrap_or((target, ""));
            let file = if file.is_empty() { path.clone() } else { path.with_file_name(file) };
            let has_anchor = || anchor.is_empty() || anchors(&read(&file)).any(|it| it == anchor);
            if !(target.contains("://") || (file.exists() && has_anchor())) {
                broken.push(format!("{}: {target}", path.display()));
            }
        }
    }
    assert!(broken.is_empty(), "{broken:#?}");
}

#[test]
fn the_readme_lists_every_page() {
    let readme = read(&root().join("README.md"));
    for page in pages().iter().filter(|it| it.parent() == Some(&root().join("docs"))) {
        let name = page.file_name().unwrap().to_str().unwrap();
        assert!(readme.contains(&format!("](docs/{name})")), "README.md does not link to {name}");
    }
}
