//! Fuzzes the whole analysis and every output format. Lines of `=====` split the input into the
//! stack file, an override file, and the content of every file that they reference.

#![no_main]

use std::io;
use std::path::Path;

use libfuzzer_sys::fuzz_target;
use swarm_plan::analysis::{self, Request};
use swarm_plan::diagnostic::{Finding};
use swarm_plan_core::hidden::{self, Redactions};
use swarm_plan::output::{CheckFormat, CheckView, StackDiagnostics};
use swarm_plan::testing;
use swarm_plan::settings::Levels;
use swarm_plan_core::source::{Files, Sources, Span};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::{config_verdict, show, verdict};
use swarm_plan_core::swarm::convert::Existing;
use termcolor::NoColor;

/// A file system in which every path has the same content, or no file exists.
struct Disk(Option<Vec<u8>>);

impl Files for Disk {
    fn read(&self, _: &Path) -> io::Result<Vec<u8>> {
        self.0.clone().ok_or_else(|| io::ErrorKind::NotFound.into())
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        self.read(path).map(|it| it.len() as u64)
    }
}

fuzz_target!(|text: &str| {
    let mut parts = text.split("\n=====\n");
    let first = parts.next().unwrap_or_default();
    let second = parts.next().filter(|it| !it.is_empty());
    let disk = Disk(parts.next().map(|it| it.as_bytes().to_vec()));
    let mut sources = Sources::default();
    let mut files = vec![sources.add("stack.yml", first)];
    files.extend(second.map(|it| sources.add("override.yml", it)));
    let pair = |(name, value): (&str, &str)| (name.to_owned(), value.to_owned());
    let variables = [("TAG", "1.27"), ("EMPTY", ""), ("N", "3"), ("ODD", "a: [$b\u{1b}[31m\n")];
    let environment: Environment = variables.map(pair).into_iter().collect();
    let request = Request {
        files: &files,
        working_dir: Path::new("/stack"),
        environment: &environment,
        disk: &disk,
        levels: &Levels::default(),
        stack_name: "shop",
        existing: &Existing::default(),
        cluster: None,
        inventory: &[],
    };
    let analysis = analysis::analyze(&mut sources, &request);
    show(&analysis.stack);
    verdict(&analysis.stack.problems);
    config_verdict(&analysis.stack.problems);
    let _ = format!("{:?}", analysis.specs);
    let hidden = hidden::hidden(&sources, &analysis.stack, &environment);
    for it in &analysis.diagnostics {
        spans(it).for_each(|span| inside(&sources, span, it));
    }
    for &format in CheckFormat::ALL {
        let output = output(format, &sources, &analysis.diagnostics, &hidden);
        for secret in secrets(&sources, &hidden.spans) {
            assert!(!output.contains(secret), "{format:?} shows {secret:?}:\n{output}");
        }
    }
});

fn spans(it: &Finding) -> impl Iterator<Item = Span> {
    let related = it.related.iter().map(|it| it.span);
    let edits = it.fix.iter().flat_map(|it| &it.edits).map(|it| it.span);
    std::iter::once(it.span).chain(related).chain(edits)
}

fn inside(sources: &Sources, span: Span, it: &Finding) {
    let source = sources.get(span.source);
    assert!(source.text.get(span.range()).is_some(), "{it:?} in {:?}", source.text);
}

fn output(
    format: CheckFormat,
    sources: &Sources,
    diagnostics: &[Finding],
    hidden: &Redactions,
) -> String {
    let mut out = NoColor::new(Vec::new());
    let mut stacks = [StackDiagnostics::new(sources, diagnostics)];
    stacks[0].hidden = hidden;
    format.write(CheckView::of(&stacks), &mut out).expect("a list takes everything");
    let output = String::from_utf8(out.into_inner()).expect("the output is a text");
    let order = |c: char| c.is_control() && c != '\n';
    match format {
        CheckFormat::Json => {
            serde_json::from_str::<serde_json::Value>(&output).expect("the output is JSON");
            assert!(!output.contains('\u{1b}'), "{output:?}");
        }
        _ => assert!(!output.contains(order), "{format:?}: {output:?}"),
    }
    output
}

/// Returns the masked values whose presence in the output proves a leak: they occur only in masked
/// spans of the input, and do not look like part of a message.
fn secrets<'a>(sources: &'a Sources, hidden: &[Span]) -> impl Iterator<Item = &'a str> {
    let texts = hidden.iter().map(|it| &sources.get(it.source).text[it.range()]);
    texts.filter(move |secret| {
        let places = |text: &str| text.matches(*secret).count();
        let all: usize = sources.all().map(|(_, source)| places(&source.text)).sum();
        let own = hidden.iter().map(|span| &sources.get(span.source).text[span.range()]);
        let random = secret.contains(|c: char| c.is_ascii_digit()) && !secret.contains([' ', '\n']);
        // Rule pages contain example secrets, and the corpus is seeded with such examples.
        let is_example = || testing::BUILT_IN.iter().any(|rule| rule.documentation().contains(*secret));
        secret.len() >= 12 && random && all == own.map(places).sum::<usize>() && !is_example()
    })
}
