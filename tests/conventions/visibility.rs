//! Keeps items private to their crate unless another needs them, because `dead_code` ignores `pub` items.

use std::collections::BTreeSet;
use std::path::PathBuf;

use rustc_hash::FxHashSet;

use crate::support::{files, read, root};

fn rust_files(folder: &str) -> impl Iterator<Item = PathBuf> {
    files(folder).into_iter().filter(|file| file.extension().is_some_and(|it| it == "rs"))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_ascii_alphanumeric() && it != '_').filter(|it| !it.is_empty())
}

fn distinct_words(text: &str) -> FxHashSet<String> {
    words(text).map(str::to_owned).collect()
}

fn code_in(folder: &str) -> String {
    let mut code = String::new();
    for text in rust_files(folder).map(|it| read(&it)) {
        code.extend(text.split_inclusive('\n').filter(|it| !it.trim_start().starts_with("//")));
    }
    code
}

/// Returns the name of the function, constant or static that a line declares as `pub`.
fn public_name(line: &str) -> Option<&str> {
    let rest = line.trim_start().strip_prefix("pub ")?;
    let rest =
        ["const fn ", "fn ", "const ", "static "].iter().find_map(|it| rest.strip_prefix(it));
    words(rest?).next()
}

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_only_what_a_higher_crate_names_is_public() {
    let users = ["src/api", "src/cli", "src/lsp", "src/output", "src/review", "tests"];
    let mut above = users.map(code_in).concat() + &code_in("fixtures/released");
    // The examples in the library's documentation count too.
    above.extend(["src/lib.rs", "src/main.rs"].map(|it| read(&root().join(it))));

    let mut named = distinct_words(&above);
    let (mut checked, mut needless) = (0, Vec::new());
    for folder in ["src/project", "src/lint", "src/core"] {
        let code = code_in(folder);
        // After `pub use labels as traefik_labels`, a higher crate has only the second name.
        let exports = code.split("pub use ").skip(1).filter_map(|it| it.split(';').next());
        let renamed: BTreeSet<_> =
            exports.filter(|it| it.contains(" as ")).flat_map(words).collect();

        for name in code.lines().filter_map(public_name) {
            checked += 1;
            if !named.contains(name) && !renamed.contains(name) {
                needless.push(format!("{folder}: {name}"));
            }
        }
        named.extend(distinct_words(&code));
    }
    assert!(checked > 1000, "only {checked} items were found");
    assert!(needless.is_empty(), "make these `pub(crate)`: {needless:#?}");
}
