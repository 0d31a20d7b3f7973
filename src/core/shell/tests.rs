//! Tests of wrappers, command lines and syntax errors.

use super::{CommandLine, WrapperEnvironment, WrapperTarget, parse, without_wrappers};

#[test]
fn wrappers_are_removed_and_named() {
    for (line, names, rest, target) in [
        ("up.sh a", "", "up.sh a", WrapperTarget::Program),
        (
            "sudo -Eu ops A=1 timeout -k 5 300 up.sh",
            "sudo timeout",
            "up.sh",
            WrapperTarget::Program,
        ),
        (
            "/usr/bin/env bash -euo pipefail up.sh -c",
            "env sh",
            "up.sh -c",
            WrapperTarget::ScriptFile,
        ),
        ("nice -n10 flock -w 5 /lock up.sh", "nice flock", "up.sh", WrapperTarget::Program),
        ("tini -- sh -ce serve", "tini sh", "serve", WrapperTarget::Script),
        ("su - ops -c serve", "su", "serve", WrapperTarget::Script),
        ("bash -s -- a", "sh", "a", WrapperTarget::Input),
        ("bash -n up.sh", "sh", "up.sh", WrapperTarget::Nothing),
        ("command -v curl", "command", "curl", WrapperTarget::Nothing),
        ("sudo -u", "sudo", "", WrapperTarget::Nothing),
    ] {
        let words: Vec<_> = line.split(' ').collect();
        let found = without_wrappers(&words);
        let removed: Vec<_> = found.wrappers.iter().map(|it| it.name).collect();
        assert_eq!(removed.join(" "), names, "{line}");
        assert_eq!(words[found.start..].join(" "), rest, "{line}");
        assert_eq!(found.target, target, "{line}");
    }
}

#[test]
fn only_some_wrappers_change_variables() {
    for (line, expected) in [
        ("timeout 5 sudo -E docker", WrapperEnvironment::Kept),
        ("exec /usr/bin/sudo -uEve docker", WrapperEnvironment::Dropped),
        ("sudo --preserve-env=TAG docker", WrapperEnvironment::Dropped),
        ("env -u TAG docker", WrapperEnvironment::Unknown),
    ] {
        let words: Vec<_> = line.split(' ').collect();
        assert_eq!(without_wrappers(&words).variables(), expected, "{line}");
    }
}

#[test]
fn a_script_gives_the_words_of_its_commands() {
    for (script, expected) in [
        ("exec java '-Xmx2g' \"a b\" # -Xmx3g", "java|-Xmx2g|a b"),
        ("echo -Xmx2g; A=1 gosu app sh -c 'serve -v'", "serve|-v"),
        ("serve --key=\"$(cat /k)\"", "cat|/k|serve|--key=$(cat /k)"),
        ("exec serve \"$@\"", "serve|--port"),
    ] {
        let line = CommandLine::of(&["sh", "-c", script, "--", "--port"]);
        let words: Vec<_> = line.words().map(|it| it.text.as_str()).collect();
        assert_eq!(words.join("|"), expected);
    }
}

#[test]
fn what_bash_refuses_is_an_error() {
    for script in [
        "if a; then b",
        "if a; b; fi",
        "if a; then\nfi",
        "for a in b; do c; fi; done",
        "while a; do b",
        "case a in b) c;;",
        "case a in b) c\nd) e;; esac",
        "f() { a }",
        "(a",
        "a\nfi",
        "a \"b",
        "a $(b",
        "a (b)",
        "a &&",
        "a\n&& b",
        "a |",
        "a >\nb",
        "[[ a\nb",
        "<<<<<<< HEAD\na",
    ] {
        assert!(parse(script).error.is_some(), "{script}");
    }
}

#[test]
fn what_bash_accepts_is_no_error() {
    for script in [
        "[[ $a =~ ^(b|c)$ && ( -f d || e < f ) ]] && g",
        "for ((i = 0; i < (3); i++)); do a; done>b",
        "a=( # it's\n b )",
        "a=$(cat <<END\nit's )\nEND\n)",
        "a=$(case b in c) d;; esac)",
        "echo $'it\\'s'",
        "case a in (b) ;& c|d) e;;& esac",
        "f() ( a ); function g { a & }",
        "time { a; } &> b",
        "if (( (a) > (b))); then { c; } fi",
        "a &&\n# b\nc",
    ] {
        assert_eq!(parse(script).error, None, "{script}");
    }
}

#[test]
fn a_comment_starts_only_at_an_unquoted_word() {
    for code in ["", r#"A="x\" #y""#, r"A=x\ #y", "A='x #y'", "A=${B:-x #y}", "A=x#y"] {
        assert_eq!(super::without_comment(&format!("{code} # it's a note")), code);
    }
}
