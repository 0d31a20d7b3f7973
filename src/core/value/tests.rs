//! Property tests that no input makes a parser panic.

use proptest::prelude::*;

use crate::value::{
    capability, cast, constraint, cpus, duration, env_file, extra_host, image, interpolation,
    key_value, mount, number, path, port, quote, restart, shlex, size, template,
};

/// Runs every parser on `text`, and returns how many accept it.
fn read_all(text: &str) -> usize {
    let lookup = |name: &str| name.len().is_multiple_of(2).then(|| name.to_owned());
    let _ = quote::quote(text);
    let _ = capability::effective(&[text], &[text]);
    let _ = path::resolve_bind(text, Some(text), text);
    let _ = path::is_windows_absolute(text);
    let _ = extra_host::from_item(text);
    let _ = key_value::split(text);
    let _ = template::placeholders(text);
    let _ = cast::Cast::for_path(text);
    let constraint = constraint::read(text);
    if let Ok(constraint) = &constraint {
        let _ = constraint.is_hopeless();
    }
    [
        duration::read(text).is_ok(),
        size::read(text).is_ok(),
        cpus::read(text).is_ok(),
        shlex::words(text).is_ok(),
        port::read(text).is_ok(),
        mount::read(text).is_ok(),
        image::read(text).is_ok(),
        constraint.is_ok(),
        interpolation::substitute(text, &lookup).result.is_ok(),
        env_file::parse(text.as_bytes()).is_ok(),
        restart::read(text).is_ok(),
        number::read_integer(text).is_ok(),
        number::read_float(text).is_ok(),
        cast::Cast::Boolean.read(text).is_ok(),
    ]
    .iter()
    .filter(|it| **it)
    .count()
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
        prop_assert!(read_all(&text) <= 14);
    }

    #[test]
    fn hexadecimal_floats_are_read_without_panic(
        text in "-?0x[0f_é]{0,20}\\.?[018f]{0,20}p[-+]?[0-9]{0,24}( ?kb)?",
    ) {
        prop_assert!(read_all(&text) <= 14);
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
        prop_assert!(read_all(&text) <= 14);
    }

    #[test]
    fn special_characters_are_read_without_panic(
        text in "[-+:/.,_=!?$@%#\\\\{}()\\[\\]'\"~ \\n\\r\\t\\x000-9abcehkmnopstuxzKEPSé世ſ\u{212a}\u{130}]{0,24}",
    ) {
        prop_assert!(read_all(&text) <= 14);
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
