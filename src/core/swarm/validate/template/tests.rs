//! Tests for template expansion and its error messages.

use super::expand;
use proptest::prelude::*;

#[test]
fn placeholders_expand_to_the_sample_values() {
    for (text, result) in [
        ("plain", "plain"),
        ("{{if eq .Task.Slot \"1\"}}a{{end}}", "a"),
        ("{{.Service.Name}}-{{.Task.Slot}}", "servicename-1"),
        ("a {{- .Node.Hostname -}} b", "anodeHostnameb"),
        ("{{/* nothing */}}x", "x"),
        ("{{index .Service.Labels \"foo\"}}.", "."),
        ("{{join \"-\" .Service.Name .Task.Slot}}", "servicename-1"),
        ("{{.Task.Slot | join \"-\" .Service.ID}}", "serviceid-1"),
        ("{{.Service.Labels}}", "map[]"),
        ("{{if .Task.ID}}a{{else if .Task.Slot}}b{{else}}c{{end}}", "b"),
        ("{{with .Node.Platform}}{{.OS}}{{$.Task.Name}}{{end}}", "ostaskname"),
        ("{{range .Service.Labels}}{{.}}{{else}}none{{end}}", "none"),
        ("{{$a := .Task.Slot}}{{$a}}{{(.Node).ID}}", "1nodeid"),
    ] {
        assert_eq!(expand(text), Ok(Some(result.to_owned())), "{text}");
    }
}

#[test]
fn unmodeled_templates_are_accepted() {
    for text in ["{{printf \"%s\" .Node.Platform.OS}}", "{{.}}", "{{define \"other\"}}x{{end}}"] {
        assert_eq!(expand(text), Ok(None), "{text}");
    }
}

#[test]
fn evaluation_errors_match_go() {
    for (text, why) in [
        (
            "{{.Foo}}",
            "1:2: executing \"expansion\" at <.Foo>: \
             can't evaluate field Foo in type *template.Context",
        ),
        (
            "{{.Service.Labels.foo}}",
            "1:10: executing \"expansion\" at <.Service.Labels.foo>: \
             map has no entry for key \"foo\"",
        ),
        (
            "{{.Node.Name}}",
            "1:7: executing \"expansion\" at <.Node.Name>: can't evaluate field Name in type \
             struct { ID string; Hostname string; Platform template.Platform }",
        ),
        (
            "a\nb{{printf \"%s\" .Task.Slot}}{{.Task.Slot \"x\"}}",
            "2:34: executing \"expansion\" at <.Task.Slot>: \
             Slot has arguments but cannot be invoked as function",
        ),
        (
            "{{len}}",
            "1:2: executing \"expansion\" at <len>: wrong number of args for len: want 1 got 0",
        ),
        ("{{nil}}", "1:2: executing \"expansion\" at <nil>: nil is not a command"),
        (
            "{{(.Task.Slot).Foo}}",
            "1:8: executing \"expansion\" at <.Task.Slot>: can't evaluate field Foo in type string",
        ),
        (
            "{{(.Task.Slot) \"x\"}}",
            "1:2: executing \"expansion\" at <(.Task.Slot) \"x\">: \
             can't give argument to non-function .Task.Slot",
        ),
        (
            "{{$a := .Service.Name}}{{$a \"x\"}}",
            "1:25: executing \"expansion\" at <$a>: can't give argument to non-function $a",
        ),
        (
            "{{.Task.Slot | ne}}",
            "1:15: executing \"expansion\" at <ne>: wrong number of args for ne: want 2 got 1",
        ),
        (
            "{{.Task.Slot.A.B}}",
            "1:7: executing \"expansion\" at <.Task.Slot.A.B>: \
             can't evaluate field A in type string",
        ),
        ("{{nil}}", "1:2: executing \"expansion\" at <nil>: nil is not a command"),
    ] {
        assert_eq!(
            expand(text).map_err(|it| it.to_string()),
            Err(format!("template: expansion:{why}")),
            "{text}"
        );
    }
}

/// The expected messages were recorded from Docker's template package.
#[test]
fn syntax_errors_match_go() {
    for (text, why) in [
        ("{{.Name", "1: unclosed action"),
        ("{{.Name}", "1: bad character U+007D '}'"),
        ("{{}}", "1: missing value for command"),
        ("{{env \"X\"}}", "1: function \"env\" not defined"),
        ("{{if .Name}}", "1: unexpected EOF"),
        ("{{end}}", "1: unexpected {{end}}"),
        ("{{$x}}", "1: undefined variable \"$x\""),
        ("{{.A-b}}", "1: bad character U+002D '-'"),
        ("{{\"a}}", "1: unterminated quoted string"),
        ("{{`a}}", "1: unterminated raw quoted string"),
        ("{{'a}}", "1: unterminated character constant"),
        ("{{(.Name}}", "1: unclosed left paren"),
        ("{{.Name)}}", "1: unexpected right paren"),
        ("{{.Name | 3}}", "1: non executable command in pipeline stage 2"),
        ("{{.Name | nil}}", "1: non executable command in pipeline stage 2"),
        ("{{break}}", "1: {{break}} outside {{range}}"),
        ("{{/* x}}", "1: unclosed comment"),
        ("{{- /* x}}", "1: unclosed comment"),
        ("{{- /* x */ y}}", "1: comment ends before closing delimiter"),
        ("{{/* x */ }}", "1: comment ends before closing delimiter"),
        ("{{if}}", "1: missing value for if"),
        ("{{.Name:}}", "1: expected :="),
        ("{{\"a\\q\"}}", "1: invalid syntax"),
        ("{{\"\\x4\"}}", "1: invalid syntax"),
        ("{{0x}}", "1: illegal number syntax: \"0x\""),
        ("{{1a}}", "1: bad number syntax: \"1a\""),
        ("{{1e}}", "1: illegal number syntax: \"1e\""),
        ("{{0b12}}", "1: bad number syntax: \"0b12\""),
        ("{{07_}}", "1: illegal number syntax: \"07_\""),
        ("{{+}}", "1: illegal number syntax: \"+\""),
        ("{{@}}", "1: unexpected \"@\" in command"),
        ("{{é.a}}", "1: function \"é\" not defined"),
        ("{{.é*}}", "1: bad character U+002A '*'"),
        ("{{nil.Foo}}", "1: unexpected . after term \"nil\""),
        ("{{\"x\".Foo}}", "1: unexpected . after term \"\\\"x\\\"\""),
        ("{{ .Name ; }}", "1: unexpected \";\" in operand"),
        ("{{range $a,$b,$c := .Name}}{{end}}", "1: too many declarations in range"),
        ("{{$a,$b := .Name}}", "1: too many declarations in command"),
        ("{{range $a, 3}}{{end}}", "1: range can only initialize variables"),
        ("{{template x}}", "1: unexpected \"x\" in template clause"),
        ("{{define \"a\"}}", "1: unexpected EOF"),
        ("{{define a}}", "1: unexpected \"a\" in define clause"),
        ("{{define \"a\"}}{{else}}{{end}}", "1: unexpected {{else}} in define clause"),
        ("{{else}}", "1: unexpected {{else}}"),
        ("{{if .Name}}{{else}}{{else}}{{end}}", "1: expected end; found {{else}}"),
        ("{{with .Name}}{{else if .Name}}{{end}}", "1: unexpected <if> in input"),
        ("{{if .Name}}{{else with .Name}}{{end}}", "1: unexpected <with> in input"),
        ("{{block \"a\"}}", "1: missing value for block clause"),
        ("{{'ab'}}", "1: malformed character constant: 'ab'"),
        ("{{==}}", "1: unexpected \"=\" in command"),
        ("{{..}}", "1: unexpected <.> in operand"),
        ("{{.Name.}}", "1: unexpected <.> in operand"),
        ("{{- }}", "1: missing value for command"),
        ("{{ -}}", "1: missing value for command"),
        ("{{.Name}}{{if .Name}}", "1: unexpected EOF"),
        ("x{{else", "1: unclosed action"),
        ("{{\"aaaaaaaaaaaaaaaaa\" \"b\" , }}", "1: unexpected \",\" in operand"),
        (
            "{{define \"aaa\" \"bbbbbbbbbbbbbbbbbbbb\"}}",
            "1: unexpected \"\\\"bbbbbbbbb\"... in define clause",
        ),
        ("{{end .Name}}", "1: unexpected \".Name\" in end"),
        ("{{( )}}", "1: missing value for parenthesized pipeline"),
        ("{{| .Name}}", "1: unexpected \"|\" in command"),
        ("{{.Name , }}", "1: unexpected \",\" in operand"),
        ("{{break .Name}}", "1: unexpected \".Name\" in {{break}}"),
        ("{{len(.Name)}}", "1: unexpected \"(\" in operand"),
        ("{{.Name(.Name)}}", "1: unexpected \"(\" in operand"),
        ("{{$ .Name}} {{", "1: unclosed action"),
        ("{{ \u{1} }}", "1: unrecognized character in action: U+0001"),
        ("{{ € }}", "1: unrecognized character in action: U+20AC '€'"),
        ("{{.Name\n", "2: unclosed action started at expansion:1"),
        ("{{if .Name}}\nx\n{{\"a}}", "3: unterminated quoted string"),
    ] {
        assert_eq!(
            expand(text).map_err(|it| it.to_string()),
            Err(format!("template: expansion:{why}")),
            "{text}"
        );
    }
}

/// The expected results were recorded from Go's template package.
#[test]
fn numbers_are_checked_as_in_go() {
    for number in
        ["0x1p4", "0X_1.8P-1", "1+2i", "-1.5e3-0x1p2i", "089i", "0_7", "18446744073709551615"]
    {
        assert_eq!(
            expand(&format!("{{{{if .Task.ID}}}}{{{{{number}}}}}{{{{end}}}}")),
            Ok(Some(String::new())),
            "{number}"
        );
    }
    for (number, why) in [
        ("089", "integer overflow: \"089\""),
        ("18446744073709551616", "integer overflow: \"18446744073709551616\""),
        ("-9223372036854775809", "integer overflow: \"-9223372036854775809\""),
        ("1e999", "illegal number syntax: \"1e999\""),
        ("0x1.8", "illegal number syntax: \"0x1.8\""),
        ("0x1i", "illegal number syntax: \"0x1i\""),
        ("1+2", "bad number syntax: \"1+2\""),
        ("0b1+2i", "syntax error scanning complex number"),
        ("1+0x2i", "strconv.ParseFloat: parsing \"+0x2\": invalid syntax"),
    ] {
        assert_eq!(error(&format!("{{{{{number}}}}}")), format!("template: expansion:1: {why}"));
    }
}

fn error(text: &str) -> String {
    expand(text).expect_err("an error").to_string()
}

#[test]
fn blocks_are_checked_at_any_depth() {
    let open = "{{with $a := $}}".repeat(20_000);
    let nested = |inner: &str| format!("{open}{inner}{}", "{{end}}".repeat(20_000));
    assert_eq!(expand(&nested("{{$a.Task.Slot}}")), Ok(Some("1".to_owned())));
    assert!(error(&nested("{{.Foo}}")).ends_with("field Foo in type *template.Context"));
    assert_eq!(error(&open), "template: expansion:1: unexpected EOF");
}

#[test]
fn parentheses_have_dockers_limit() {
    let nested = |depth| format!("{{{{{}.Task.Slot{}}}}}", "(".repeat(depth), ")".repeat(depth));
    assert_eq!(expand(&nested(10_000)), Ok(Some("1".to_owned())));
    assert_eq!(error(&nested(10_001)), "template: expansion:1: max expression depth exceeded");
}

#[test]
fn text_that_keeps_doubling_becomes_unknown() {
    let text = format!("{{{{$a := .Task.Slot}}}}{}", "{{$a = print $a $a}}".repeat(100));
    assert_eq!(expand(&format!("{text}{{{{$a}}}}")), Ok(None));
    assert!(error(&format!("{text}{{{{.Foo}}}}")).contains("<.Foo>"));
}

#[test]
fn only_what_the_sample_task_reaches_has_an_effect() {
    let text = "{{$a := \"x\"}}{{if .Task.ID}}{{$a = \"y\"}}{{.Foo}}{{end}}{{$a}}";
    assert_eq!(expand(text), Ok(Some("x".to_owned())));
    assert_eq!(expand("{{$a := \"x\"}}{{$b := or .Task.ID ($a = \"y\")}}{{$a}}"), Ok(None));
    assert_eq!(error("{{.Foo}}{{end}}"), "template: expansion:1: unexpected {{end}}");
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 2000,
        rng_seed: proptest::test_runner::RngSeed::Fixed(1),
        ..ProptestConfig::default()
    })]

    #[test]
    fn expansion_never_panics(pieces in proptest::collection::vec(piece(), 0..12)) {
        let text = pieces.concat();
        for it in crate::value::template::placeholders(&text) {
            prop_assert!(text[it.range].starts_with("{{"));
        }
        let words = match expand(&text) {
            Ok(_) => String::new(),
            Err(fault) => fault.to_string(),
        };
        prop_assert!(words.is_empty() || words.starts_with("template: expansion:"), "{words}");
    }

    /// Random pieces rarely form an action that is evaluated.
    #[test]
    fn evaluation_never_panics(actions in proptest::collection::vec(action(), 1..4), ends in 0..3_usize) {
        let text = format!("{{{{$a := .Node}}}}{}{}", actions.concat(), "{{end}}".repeat(ends));
        if let Err(fault) = expand(&text) {
            prop_assert!(fault.to_string().starts_with("template: expansion:"), "{fault}");
        }
    }
}

/// Generates an action whose words and parentheses are valid.
fn action() -> impl Strategy<Value = String> {
    let starts = vec![
        "",
        "",
        "",
        "",
        "$a = ",
        "$b := ",
        "if ",
        "else if ",
        "with ",
        "range $i, $b := ",
        "template \"t\" ",
        "block \"t\" ",
    ];
    let terms = vec![
        ".",
        "$",
        "$a",
        "$a.ID",
        ".Task",
        ".Task.Slot",
        ".Service.Labels",
        ".é",
        "nil",
        "1",
        "'é'",
        "\"é\\n\"",
        "index",
        "join",
        "print",
        "or",
        "len",
    ];
    let term = proptest::sample::select(terms).prop_map(str::to_owned);
    let pipeline = term.prop_recursive(3, 8, 2, |inner| {
        prop_oneof![
            (inner.clone(), "( | \\| |\n)", inner.clone()).prop_map(|(a, gap, b)| a + &gap + &b),
            (inner, "(\\.ID)?").prop_map(|(inside, field)| format!("({inside}){field}")),
        ]
    });
    (proptest::sample::select(starts), pipeline)
        .prop_map(|(start, pipeline)| format!("é{{{{{start}{pipeline}}}}}"))
}

fn piece() -> impl Strategy<Value = String> {
    let known = [
        "{{", "}}", "{{-", "-}}", " ", ".", ".Task", ".Slot", "$", "$a", ":=", "|", "(", ")", "if",
        "range", "with", "else", "end", "index", "join", "\"", "`", "'", "\\", "0x1", "-", "/*",
        "*/", "\n", ",", "é", "nil", "{{- ", " -}}", "define", "block", "template", "break",
        "\"a\"", "{{end}}", "+", "2i", "=", "print ", "and ",
    ];
    let known = proptest::sample::select(known.to_vec()).prop_map(str::to_owned);
    prop_oneof![9 => known, 2 => Just("{{".to_owned()), 1 => any::<String>()]
}
