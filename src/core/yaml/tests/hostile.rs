//! Tests that no input crashes the parser or makes it hang.

use std::fmt::Write;

use proptest::prelude::{any, prop, proptest};
use proptest::sample::select;
use proptest::test_runner::{Config, RngSeed};

use super::{docker, read};
use crate::source::ValueLocation;
use crate::yaml::{Entry, Node, Value};

/// Runs `work` on a thread with the default stack size.
fn on_a_small_stack(work: fn()) {
    let thread = std::thread::Builder::new().stack_size(2 << 20).spawn(work).expect("a thread");
    thread.join().expect("no overflow");
}

#[test]
fn deep_nesting_does_not_overflow_the_stack() {
    on_a_small_stack(|| {
        let brackets = |depth: usize| format!("a: {}{}\n", "[".repeat(depth), "]".repeat(depth));
        assert_eq!(docker(&brackets(500)), None);
        assert_eq!(docker(&brackets(10_001)).as_deref(), Some("yaml: exceeded max depth of 10000"));
        for opener in ["- ", "? ", "{a: "] {
            let error = docker(&opener.repeat(100_000));
            assert_eq!(error.as_deref(), Some("yaml: exceeded max depth of 10000"), "{opener}");
        }
        // Docker's parser accepts these. This parser truncates the tree and reports its own limit, for which Docker's
        // message is empty.
        assert_eq!(docker(&brackets(9_999)).as_deref(), Some(""));
        let pairs = format!("{}{}", "[a: ".repeat(9_999), "]".repeat(9_999));
        assert_eq!(docker(&pairs).as_deref(), Some(""));
        let merges = format!("{}a: b{}", "{<<: ".repeat(9_999), "}".repeat(9_999));
        assert!(docker(&merges).is_some());

        let mut blocks = String::new();
        for depth in 0..3_000 {
            let _ = writeln!(blocks, "{}a:", " ".repeat(depth));
        }
        assert_eq!(docker(&blocks).as_deref(), Some(""));

        // Aliases add levels too, although each line has only one.
        let mut chain = "a0: &a0 [x]\n".to_owned();
        for at in 1..20_000 {
            let _ = writeln!(chain, "a{at}: &a{at} [*a{}]", at - 1);
        }
        assert!(docker(&chain).is_some());
        assert!(!read(&"[{".repeat(200_000)).errors.is_empty());
    });
}

#[test]
fn a_misspelling_hides_a_mistake_in_the_grammar_shortly_before_it() {
    let cannot_start = "yaml: line 2: found character that cannot start any token";
    for (text, expected) in [
        ("a: 1\n] @", Some(cannot_start)),
        ("a: 1\n] ] ] @", Some("yaml: line 1: did not find expected key")),
        ("a: 1\n--- @", Some(cannot_start)),
        ("a: 1\n--- [[ @", None),
        ("- a\n: &b\nc", Some("yaml: line 3: could not find expected ':'")),
        ("a: 1\n[? b]: c", Some("yaml: line 1: did not find expected key")),
    ] {
        assert_eq!(docker(text).as_deref(), expected, "{text:?}");
    }
}

#[test]
fn alias_bombs_are_refused() {
    for item in ["[x, x, x, x, x, x, x, x, x]", "{a: 1, b: 2, c: 3, d: 4}"] {
        let mut text = format!("a0: &a0 {item}\n");
        for at in 1..12 {
            let aliases = vec![format!("*a{}", at - 1); 9].join(", ");
            let _ = writeln!(text, "a{at}: &a{at} [{aliases}]");
        }
        let _ = writeln!(text, "last: kept");
        assert_eq!(docker(&text).as_deref(), Some("yaml: document contains excessive aliasing"));
        assert_eq!(super::text(&read(&text), "last"), "kept");
    }
    assert_eq!(
        docker("a: &a {b: *a}\n").as_deref(),
        Some("yaml: anchor 'a' value contains itself")
    );
    assert_eq!(docker("a: &a [1]\nb: [*a, *a]\n"), None);
}

#[test]
fn reports_the_first_node_beyond_the_limit() {
    let items = "-\n".repeat(999_999);
    assert_eq!(docker(&items), None);
    let document = read(&format!("{items}- a\n- b: c\n"));
    let [error] = &document.errors[..] else { panic!("{} errors", document.errors.len()) };
    assert_eq!(error.span.range(), items.len() + 2..items.len() + 3);
    assert!(error.docker().is_empty(), "Docker takes it");
    assert!(document.root.as_list().is_none(), "no tree is built");
    assert!(document.second_document.is_none());
}

#[test]
fn errors_beyond_the_limit_are_only_counted() {
    for (item, help) in [("*x", "unknown anchor"), ("!!int x", "cannot decode")] {
        let text = format!("a:\n{}", format!("- {item}\n").repeat(5_000));
        let document = read(&text);
        assert_eq!(document.errors.len(), 1_000, "{item}");
        assert!(document.errors.iter().all(|it| it.message().to_string().contains(help)), "{item}");
        let Some((first, count)) = document.more_errors else { panic!("{item}") };
        assert_eq!((text[first.start()..].lines().count(), count), (4_000, 4_000), "{item}");
    }
}

#[test]
fn limits_the_bytes_that_aliases_copy() {
    let text = format!("a: &a \"{}\"\nb: [{}]\nc: *a\n", "x".repeat(1 << 20), "*a, ".repeat(15));
    assert_eq!(docker(&text), None);
    let text = text.replace("*a]", "*a, *a, *a, *a]").replace("*a, ]", "*a, *a, *a]");
    let document = read(&text);
    let messages: Vec<_> = document.errors.iter().map(|it| it.message().to_string()).collect();
    assert_eq!(messages, ["aliases repeat more than 16 MiB of text"]);
    assert_eq!(document.root.get("c").map(Node::is_null), Some(true));
}

fn assert_spans(node: &Node, text: &str) {
    assert!(text.get(node.place.span.range()).is_some(), "{node:?}");
    match &node.value {
        Value::List(items) => items.iter().for_each(|it| assert_spans(it, text)),
        Value::Map(map) => {
            for entry in &map.entries {
                assert!(text.get(entry.key.span.range()).is_some());
                assert_spans(&entry.node, text);
            }
        }
        _ => {}
    }
}

const BITS: &[&str] = &[
    "a",
    "b: ",
    "- ",
    "\n",
    "\n  ",
    "\n    ",
    "\t",
    "\"",
    "'",
    "[",
    "]",
    "{",
    "}",
    ",",
    ": ",
    ":",
    "#",
    " # c",
    "&a ",
    "*a",
    "<<: ",
    "|",
    ">-",
    "!!int ",
    "!x!y ",
    "%",
    "---\n",
    "...\n",
    "? ",
    "\r\n",
    "\u{85}",
    "\u{2028}",
    "\u{feff}",
    "é",
    "😀",
    "\\",
    "\\u00e9",
    "\u{7}",
    "12",
    "~",
    "2001-01-01",
    "%YAML 1.1\n",
    "%TAG !x! ",
    "!<",
    "%C3",
    "|2+",
    "\\x",
];

proptest! {
    #![proptest_config(Config {
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(1),
        ..Config::with_cases(2000)
    })]

    #[test]
    fn spans_are_always_within_the_input(bits in prop::collection::vec(select(BITS), 0..40)) {
        let text = bits.concat();
        let document = read(&text);
        assert_spans(&document.root, &text);
        crate::yaml::trace(&text);
        for error in &document.errors {
            assert!(text.get(error.span.range()).is_some());
        }
    }

    #[test]
    fn arbitrary_strings_do_not_panic(text in any::<String>()) {
        assert_spans(&read(&text).root, &text);
    }
}

/// Large files have millions of nodes.
#[test]
fn a_node_is_small() {
    assert_eq!((size_of::<Node>(), size_of::<ValueLocation>(), size_of::<Entry>()), (64, 32, 120));
}
