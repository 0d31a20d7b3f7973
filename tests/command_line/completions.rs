//! Tests for shell completions, `swarm-plan schema` and the man pages.

use std::fs;
use std::process::Command;

use crate::command_line::{code, err, folder, out, run};
use crate::support::{read, root};

/// Returns the completions that bash offers for the last word.
fn completions(words: &[&str]) -> Vec<String> {
    let dir = folder(&[]);
    let script = run(dir.path(), &["completions", "bash"]);
    fs::write(dir.path().join("script"), &script.stdout).unwrap();
    // Call the function as bash does, with the command, the current word and the previous word.
    let ask = r#"source ./script; words=("$@"); name=$(complete -p swarm-plan)
        name=${name#* -F }; name=${name%% *}
        COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1))
        "$name" "$1" "${words[$# - 1]}" "${words[$# - 2]}" 2> /dev/null; printf '%s\n' "${COMPREPLY[@]}""#;
    let mut bash = Command::new("bash");
    bash.current_dir(dir.path()).args(["--norc", "-c", ask, "bash", "swarm-plan"]).args(words);
    let output = bash.output().unwrap();
    out(&output).lines().filter(|it| !it.is_empty()).map(str::to_owned).collect()
}

#[test]
fn bash_completes_commands_options_and_values() {
    assert_eq!(completions(&["che"]), ["check"]);
    assert_eq!(completions(&["check", "--f"]), ["--format", "--fix", "--fail-on"]);
    assert!(completions(&["check", "--format", ""]).contains(&"sarif".to_owned()));
    assert_eq!(completions(&["nodes", "export", "--fo"]), ["--force"]);
    assert_eq!(completions(&["rules", "image-latest-t"]), ["image-latest-tag"]);
    assert_eq!(completions(&["schema", "st"]), ["stack"]);
    assert_eq!(completions(&["du"]), [""; 0], "hidden commands are not completed");
}

#[test]
fn fish_completions_include_rule_ids() {
    let dir = folder(&[]);
    let script = run(dir.path(), &["completions", "fish"]);
    let rules = out(&script).lines().find(|it| it.contains("seen_subcommand_from rules"));
    assert!(rules.is_some_and(|it| it.contains(" image-latest-tag ")), "{rules:?}");
}

#[test]
fn every_schema_is_printed_by_its_name() {
    let dir = folder(&[]);
    let list = run(dir.path(), &["schema"]);
    for file in fs::read_dir(root().join("schemas")).unwrap() {
        let path = file.unwrap().path();
        let name = path.file_name().unwrap().to_str().unwrap().split('.').next().unwrap();
        assert!(out(&list).lines().any(|it| it.split(' ').next() == Some(name)), "no {name}");
        assert_eq!(out(&run(dir.path(), &["schema", name])), read(&path));
    }
}

#[test]
fn the_man_page_includes_exit_codes_and_nested_commands() {
    let dir = folder(&[]);
    let output = run(dir.path(), &["man"]);
    for word in [".SH \"EXIT STATUS\"", ".SH \"NODES EXPORT\"", "\\-\\-force"] {
        assert!(out(&output).contains(word), "{word}");
    }
}

/// The main page refers to one page per command, and `--output` must write all of them.
#[test]
fn writes_every_referenced_man_page() {
    let dir = folder(&[]);
    let output = run(dir.path(), &["man", "--output", "share/man1"]);
    assert_eq!((code(&output), out(&output), err(&output)), (0, "", ""));
    let pages = dir.path().join("share/man1");
    let (mut left, mut read_pages) = (vec!["swarm-plan".to_owned()], 0);
    while let Some(name) = left.pop() {
        let page = read(&pages.join(format!("{name}.1")));
        assert!(page.contains(&format!(".TH {name} 1")) && page.contains("EXIT STATUS"), "{page}");
        assert!(!page.contains("R\n\n.TP"), "{name}: an option has no description:\n{page}");
        let named = page.lines().filter_map(|line| line.strip_suffix("(1)"));
        left.extend(named.map(|it| it.replace('\\', "")));
        read_pages += 1;
    }
    assert_eq!(read_pages, fs::read_dir(pages).unwrap().count());
    assert!(read_pages > 15, "{read_pages} pages");

    let output = run(dir.path(), &["man", "--output", "share/man1/swarm-plan.1/x"]);
    assert_eq!((code(&output), out(&output)), (2, ""));
    assert!(err(&output).starts_with("swarm-plan: cannot write "), "{}", err(&output));
}
