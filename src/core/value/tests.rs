//! Property tests that no input makes a parser panic.

use std::ops::Range;

use proptest::prelude::*;

use crate::value::release::Release;
use crate::value::{
    capability, cast, constraint, cpus, digest, duration, env_file, extra_host, image,
    interpolation, mount, number, path, port, quote, restart, shlex, size, template,
};

/// Runs every parser on `text`, and returns a range of an error or a part that is not within it.
fn misplaced(text: &str) -> Option<Range<usize>> {
    let lookup = |name: &str| name.len().is_multiple_of(2).then(|| name.to_owned());
    let _ = quote::go_quote(text);
    let _ = capability::effective(&[text], &[text]);
    let _ = path::resolve_bind(text, Some(text), text);
    let _ = path::is_windows_absolute(text);
    let _ = extra_host::from_item(text);
    let _ = template::placeholders(text);
    let _ = cast::Cast::for_path(text);
    let constraint = constraint::read(text);
    if let Ok(constraint) = &constraint {
        let _ = constraint.is_hopeless();
    }
    let _ = interpolation::substitute(text, &lookup);
    let _ = number::read_integer(text);
    let _ = number::read_float(text);
    let _ = cast::Cast::Boolean.read(text);
    let mut ranges = vec![
        duration::read(text).err().map(|it| it.range),
        size::read(text).err().map(|it| it.range),
        cpus::read(text).err().map(|it| it.range),
        shlex::words(text).err().map(|it| it.range),
        digest::verify(text).err().map(|it| it.range),
        image::read(text).err().map(|it| it.range),
        constraint.err().map(|it| it.range),
        env_file::parse(text.as_bytes()).err().map(|it| it.refusal.range),
        Some(mount::read(text).map_or_else(|it| it.range, |it| it.target.range)),
    ];
    for release in Release::ALL {
        ranges.push(Some(
            port::read_as(text, release).map_or_else(|it| it.range, |it| it.target_range),
        ));
        ranges.push(restart::read_as(text, release).err().map(|it| it.range));
    }
    ranges.into_iter().flatten().find(|it| text.get(it.clone()).is_none())
}

/// No parser recurses, so none of these can overflow the stack.
#[test]
fn long_and_nested_text_is_read_without_panic() {
    for piece in ["9", "1h", "0.", "1_", "a:", "a/", "a,", "[", "${a:-", "{{(", "\"'", "../"] {
        assert_eq!(misplaced(&piece.repeat(70_000 / piece.len())), None, "{piece}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
        rng_seed: proptest::test_runner::RngSeed::Fixed(1),
        ..ProptestConfig::default()
    })]

    #[test]
    fn underscores_and_long_fractions_are_read_without_panic(
        text in "-?(0x)?[0-9_]{0,4}\\.?0{0,30}[0-9_aé]{0,24}(h|ms|e1_0|p_1)?",
    ) {
        prop_assert_eq!(misplaced(&text), None);
    }

    #[test]
    fn hexadecimal_floats_are_read_without_panic(
        text in "-?0x[0f_é]{0,20}\\.?[018f]{0,20}p[-+]?[0-9]{0,24}( ?kb)?",
    ) {
        prop_assert_eq!(misplaced(&text), None);
    }

    #[test]
    fn durations_and_sizes_are_read_without_panic(
        text in "[-+]?([0-9]{0,20}\\.{0,2}[0-9]{0,3} ?(h|ms|µs|KiB|pb|\u{212a}|é)?){1,3}",
    ) {
        prop_assert_eq!(misplaced(&text), None);
    }

    #[test]
    fn cpu_amounts_are_read_without_panic(
        text in "-?(0[xob])?[01_]{0,3}([./][019]{0,3})?([ep]-?(9{1,20}|922337203685477580[78]))?",
    ) {
        prop_assert_eq!(misplaced(&text), None);
    }

    #[test]
    fn short_mounts_are_read_without_panic(
        text in "((C|é|ab|/a|~|\\\\|ro|nocopy,z)?[:\\x00]?){0,6}",
    ) {
        prop_assert_eq!(misplaced(&text), None);
    }

    #[test]
    fn short_ports_are_read_without_panic(
        text in "(\\[?(::1|1\\.2\\.3\\.4|é)?\\]?:)?(\\+?[0-9]{0,2}(-[0-9]{0,2})?:?){1,2}(/(udp|é)?){0,2}",
    ) {
        prop_assert_eq!(misplaced(&text), None);
    }

    #[test]
    fn the_parts_of_an_image_point_to_their_text(
        text in "([aB1._:\\[\\]é]{1,4}/)?[ab_/-]{1,4}(:[A1.\u{212a}]{0,3})?(@sha256:a{63,64})?",
    ) {
        match image::read(&text) {
            Ok(image) => {
                prop_assert!(image.path.ends_with(&text[image.path_range]));
                for part in image.tag.into_iter().chain(image.digest) {
                    prop_assert_eq!(&text[part.range], part.text);
                }
            }
            Err(error) => prop_assert!(text.get(error.range).is_some()),
        }
    }

    #[test]
    fn any_text_is_read_without_panic(text in "\\PC{0,40}") {
        prop_assert_eq!(misplaced(&text), None);
    }

    #[test]
    fn special_characters_are_read_without_panic(
        text in "[-+:/.,_=!?$@%#\\\\{}()\\[\\]'\"~ \\n\\r\\t\\x000-9abcehkmnopstuxzKEPSé世ſ\u{212a}\u{130}]{0,24}",
    ) {
        prop_assert_eq!(misplaced(&text), None);
    }

    #[test]
    fn any_bytes_are_read_without_panic(file in proptest::collection::vec(any::<u8>(), 0..200)) {
        let ranges = match env_file::parse(&file) {
            Ok(variables) => variables.into_iter().map(|it| it.range).collect(),
            Err(bad) => vec![bad.refusal.range],
        };
        prop_assert!(ranges.iter().all(|it| it.end <= file.len()));
    }

    #[test]
    fn durations_survive_a_round_trip(nanoseconds: i64) {
        prop_assert_eq!(duration::read(&duration::format(nanoseconds)), Ok(nanoseconds));
    }

    #[test]
    fn floats_survive_a_round_trip(number: f64) {
        prop_assume!(number.is_finite());
        prop_assert_eq!(number::read_float(&number::format_float(number)), Ok(number));
        prop_assert_eq!(number::read_float(&number::format_float_plainly(number)), Ok(number));
    }
}
