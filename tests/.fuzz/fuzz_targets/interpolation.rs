//! Fuzzes interpolation and the value parsers. Every returned range must be valid in the input.

#![no_main]

use std::fmt::Display;
use std::ops::Range;

use libfuzzer_sys::fuzz_target;
use swarm_plan_core::value::cast::Cast;
use swarm_plan_core::value::constraint::{self, Constraint};
use swarm_plan_core::value::release::Release;
use swarm_plan_core::value::{
    Part, ValueParseError, capability, cpus, digest, duration, env_file, extra_host, image,
    interpolation, mount, number, path, port, quote, restart, shlex, size, template,
};

const VARIABLES: &[(&str, &str)] =
    &[("A", ""), ("TAG", "1.27"), ("N", "-9223372036854775808"), ("ODD", "${TAG} $$ ä\u{1b}\n")];

fuzz_target!(|text: &str| {
    variables(text);
    refused(text, image::read(text)).map(|it| image(text, &it));
    refused(text, mount::read(text)).map(|it| mount(text, &it));
    refused(text, port::read(text)).map(|port| {
        inside(text, &port.target_range);
        port.published_range.iter().for_each(|range| inside(text, range));
        port.ignored_address.iter().for_each(|address| part(text, address));
    });
    refused(text, constraint::read(text)).map(|it: Constraint| {
        part(text, &it.key_part);
        part(text, &it.value);
        it.is_hopeless();
    });
    if let Some(nanoseconds) = refused(text, duration::read(text)) {
        let shown = duration::format(nanoseconds);
        assert_eq!(duration::read(&shown), Ok(nanoseconds), "{shown}");
    }
    refused(text, size::read(text));
    refused(text, cpus::read(text));
    refused(text, shlex::words(text));
    refused(text, digest::verify(text));
    refused(text, restart::read_as(text, Release::default()));
    env_file(text.as_bytes());
    extra_host::from_item(text);
    for it in template::placeholders(text) {
        inside(text, &it.range);
        it.fields.iter().for_each(|it| part(text, it));
    }
    capability::effective(&[text, "ALL"], &["CAP_SYS_ADMIN", text]);
    let _ = number::read_integer(text);
    if let Ok(number) = number::read_float(text) {
        number::format_float(number);
        number::format_float_plainly(number);
    }
    for home in [None, Some("/root")] {
        path::resolve_bind(text, home, "/stack");
    }
    assert_eq!(path::clean(&path::clean(text)), path::clean(text));
    assert!(!quote::go_quote(text).contains(|c: char| c.is_control()), "{}", quote::go_quote(text));
});

fn variables(text: &str) {
    let lookup = |name: &str| {
        let found = VARIABLES.iter().find(|it| it.0 == name);
        found.map(|it| it.1.to_owned())
    };
    let done = interpolation::substitute(text, &lookup);
    for it in &done.uses {
        inside(text, &it.range);
        inside(text, &it.name_range);
        assert_eq!(text[it.name_range.clone()], it.written);
    }
    for it in done.lost.iter().chain(done.result.as_ref().err()) {
        inside(text, &it.range);
        it.message("services.web.image");
    }
    if let Ok(result) = &done.result {
        assert_eq!(done.changed, result != text);
        for cast in [Cast::Integer, Cast::Float, Cast::Boolean] {
            let _ = cast.read(result);
        }
    }
}

fn image(text: &str, it: &image::Image) {
    inside(text, &it.path_range);
    it.tag.iter().chain(&it.digest).for_each(|it| part(text, it));
    let familiar = it.familiar();
    let again = image::read(&familiar).map(|it| it.familiar());
    assert_eq!(again.as_ref(), Ok(&familiar), "{text:?}");
}

fn mount(text: &str, it: &mount::Mount) {
    part(text, &it.target);
    let options = it.source.iter().chain(&it.propagation).chain(&it.ignored_options);
    options.for_each(|it| part(text, it));
    if let Some(source) = &it.source {
        path::resolve_bind(&source.text, Some("/root"), "/stack");
    }
}

fn env_file(bytes: &[u8]) {
    match env_file::parse(bytes) {
        Ok(variables) => {
            for it in variables {
                assert!(bytes.get(it.range).is_some() && it.line > 0);
            }
        }
        Err(it) => {
            assert!(bytes.get(it.refusal.range.clone()).is_some() && it.line > 0);
        }
    }
}

fn refused<T>(text: &str, answer: Result<T, ValueParseError<impl Display>>) -> Option<T> {
    if let Err(it) = &answer {
        inside(text, &it.range);
        assert!(!it.reason.to_string().is_empty());
    }
    answer.ok()
}

fn part(text: &str, it: &Part) {
    inside(text, &it.range);
}

fn inside(text: &str, range: &Range<usize>) {
    assert!(text.get(range.clone()).is_some(), "{range:?} is not in {text:?}");
}
