//! The forms in which a message can quote a secret.

use std::collections::BTreeSet;

use rustc_hash::FxHashSet;
use swarm_plan_core::hidden::looks_like_password;
use swarm_plan_core::secret;
use swarm_plan_core::source::SourceId;
use swarm_plan_core::value::interpolation;
use swarm_plan_core::value::quote::go_quote;
use swarm_plan_core::yaml::{self, Value};

/// The minimum length in bytes of a masked secret. Shorter strings occur in ordinary sentences.
const SHORTEST: usize = 4;

/// The length in bytes from which a part of a secret identifies it.
const BEGINNING: usize = 8;

/// Adds the forms in which a message can quote a secret: unquoted, escaped, by line and by word.
///
/// `text` is the secret as it is written in the file, which a message rarely repeats exactly. For example, the YAML
/// `'it''s-secret'` is printed as `it's-secret`.
pub(super) fn add_forms(text: &str, forms: &mut BTreeSet<String>) {
    let mut values = vec![text.to_owned()];
    // A quoted or block scalar of YAML is also shown as its value.
    if text.starts_with(['"', '\'', '|', '>']) {
        let document = yaml::parse(SourceId::default(), text);
        if let Value::Text(value) = document.root.value {
            values.push(value);
        }
    }

    // Docker may have replaced the `$` sequences in it before a message quotes it.
    let interpolated = values.iter().filter(|it| it.contains('$'));
    values.extend(interpolated.flat_map(|it| interpolated_forms(it)).collect::<Vec<_>>());

    for line in values.iter().flat_map(|it| it.lines()) {
        // Trim the quotes and the YAML indicators, such as the `*` of an alias, which a message may leave out.
        let is_syntax = |c: char| c.is_whitespace() || "\"'*&@%!".contains(c);
        let line = line.trim_matches(is_syntax);
        // Docker's errors quote a value with Go's escapes.
        let quoted = go_quote(line);

        // A YAML tag or a command-line option can precede the value, so a word counts by itself if it has at least
        // `BEGINNING` bytes, and not only lowercase letters as an ordinary word does.
        let is_distinctive_word = |it: &&str| it.len() >= BEGINNING && !it.bytes().all(is_plain);
        let words = line.split_whitespace().filter(is_distinctive_word);
        for variant in words.chain([line, quoted.trim_matches('"')]) {
            // A shorter form would also match ordinary text.
            if variant.len() >= SHORTEST {
                forms.insert(variant.to_owned());
            }
        }
    }
}

/// Returns the texts that could reveal a secret with `$` in a message, after Docker has interpolated it.
///
/// Docker reads the password `ab$Xy7z` as `ab` and a variable, so a message about an unset variable would show `Xy7z`.
/// The result has such pieces, and the whole secret as Docker reads it.
fn interpolated_forms(secret: &str) -> Vec<String> {
    let substitution = interpolation::substitute(secret, &|_| None);
    // A variable that is meant as one, such as `${DB_HOST}`, stays readable. A stray one is a part of the password.
    let stray: FxHashSet<usize> =
        secret::stray_variables(secret, 0..secret.len()).map(|it| it.start).collect();
    let real = substitution.uses.iter().filter(|it| !stray.contains(&it.range.start));
    let mut public: FxHashSet<&str> =
        real.map(|it| it.written.as_str()).filter(|it| !looks_like_password(it)).collect();

    let is_separator = |c: char| !c.is_alphanumeric() && c != '_';
    // The scheme of a hash, such as the `2y` of `$2y$10$…`, is no secret either.
    let hashes = secret::HASH_PREFIXES.iter().filter_map(|it| secret.find(it));
    public.extend(hashes.filter_map(|at| secret[at + 1..].split(is_separator).next()));

    // A short piece of lowercase letters would also match ordinary words.
    let is_distinct = |it: &&str| it.len() >= BEGINNING || !it.bytes().all(is_plain);
    let pieces = secret.split(is_separator).filter(is_distinct).filter(|it| !public.contains(it));
    let mut forms: Vec<String> = pieces.map(str::to_owned).collect();
    forms.push(secret.replace("$$", "$"));
    forms.extend(substitution.result);
    forms
}

fn is_plain(byte: u8) -> bool {
    byte.is_ascii_lowercase()
}

/// Returns the part of a form that is searched for, because a message can cut off the rest.
pub(super) fn beginning(form: &str) -> &str {
    let end = (BEGINNING..form.len()).find(|&at| form.is_char_boundary(at));
    &form[..end.unwrap_or(form.len())]
}
