//! Secrets in the committed env files from which a stack or its deploy script takes variables.

use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use rustc_hash::FxHashSet;

use super::script_readers::first_read;
use super::{Exposure, Section, has_shape, in_file};
use crate::secret::{LeakSeverity, is_sample};
use crate::source::{FileKind, Files, Sources, decode_lossy, has_replaced_bytes};
use crate::stack::Stack;
use crate::stack::environment::Environment;

/// The words in the name of a file whose values are only samples.
const SAMPLES: [&str; 7] = ["dist", "example", "md", "sample", "template", "tmpl", "tpl"];

/// The characters between the parts of a key.
const SEPARATORS: [char; 3] = ['-', '_', '.'];

/// The size of the largest `.env` that is searched although the deploy might not load it, in bytes.
const LARGEST_DOTENV: u64 = 1 << 20;

/// Returns the secrets in the env file at the absolute `path`, which the deploy loads, except those that the stack's
/// exposures already have. A file with such a secret is added to `sources`.
///
/// For example, the deploy script runs `. ./prod.env`, and a service has `DB_PASSWORD: ${DB_PASSWORD}`. The
/// stack file has no secret, but the committed `prod.env` does. Even a weak password counts if a service gets it.
pub fn in_loaded_file(
    path: &Path,
    stack: &Stack,
    environment: &Environment,
    sources: &mut Sources,
    disk: &dyn Files,
) -> Vec<Exposure> {
    search(path, stack, Some(environment), sources, disk)
}

/// Returns the real keys in the `.env` files next to the stack, next to its deploy script, and at the repository's root.
/// Anyone who has the repository can read them, whether or not the deploy loads these files.
pub(super) fn in_dotenv_files(
    stack: &Stack,
    sources: &mut Sources,
    disk: &dyn Files,
) -> Vec<Exposure> {
    let of_script =
        stack.script.iter().flat_map(|it| it.path.parent().into_iter().chain([it.root.as_path()]));
    let paths: BTreeSet<PathBuf> =
        of_script.chain([Path::new(&stack.working_dir)]).map(|it| it.join(".env")).collect();

    let existing = paths.iter().filter(|path| disk.size(path).is_ok_and(|it| it <= LARGEST_DOTENV));
    existing.flat_map(|path| search(path, stack, None, sources, disk)).collect()
}

/// Returns the secrets that are exposed by the env file at `path`, such as `.env`, if Git tracks it. Some are left out,
/// such as unused values and those that the stack's exposures already have. `environment` has the variables of the
/// deploy, if that loads the file.
fn search(
    path: &Path,
    stack: &Stack,
    environment: Option<&Environment>,
    sources: &mut Sources,
    disk: &dyn Files,
) -> Vec<Exposure> {
    let file_name = path.file_name().unwrap_or_default().to_string_lossy();
    // A file such as `.env.example` only has sample values.
    if file_name.split(['.', '-', '_']).any(|it| SAMPLES.contains(&it)) {
        return Vec::new();
    }

    let name = path.to_string_lossy();
    // The `env_file` of a service has already been searched.
    if stack.env_files.iter().any(|it| sources.get(*it).name == name) {
        return Vec::new();
    }

    let Ok(Ok(text)) = disk.read(path).map(|it| FileKind::Other.decode(&it)) else {
        return Vec::new();
    };
    // An earlier search may have found secrets in this file, and given it a source ID.
    let known = stack.exposures.iter().map(|it| it.span);
    let known: BTreeSet<_> = known.filter(|it| sources.get(it.source).name == name).collect();
    let known_source = known.first().map(|it| it.source);

    let of_services = LazyCell::new(|| variables_of_services(stack));
    let of_stack = LazyCell::new(|| variables_of_stack(stack));
    let script = LazyCell::new(|| script_text(stack, disk).unwrap_or_default());
    let mut found = in_file(known_source.unwrap_or_default(), &text, Section::EnvFile);
    found.retain(|exposure| {
        if known.contains(&exposure.span) {
            return false;
        }
        let variable = variable_at(&text, exposure.span.start());
        let secret = &text[exposure.span.range()];
        // An `assumed` variable comes from a `.env` file that the deploy is not known to read.
        let loaded = environment.filter(|it| !it.assumed().contains(variable));

        if let Some(loaded) = loaded {
            // Even a weak password counts if a service gets it.
            if still_holds(loaded, variable, secret) && of_services.contains(variable) {
                return true;
            }
        } else if is_instruction(secret) || is_crossed_out(secret) {
            // Unless the deploy loads it, a value such as `SET_IN_PORTAINER` or `sk-XXXXXXXX` is only a reminder.
            return false;
        }

        // Any other value must look real, and the stack or its deploy script must use it. The variable in
        // `name: ${DB_SECRET}` only names a Docker secret.
        is_real_key(exposure, secret)
            && (of_stack.contains(variable) || first_read(&script, variable).is_some())
            && !only_names_objects(variable, stack)
    });

    if found.is_empty() || !disk.is_tracked(path) {
        return Vec::new();
    }

    // Only a file with a secret gets a source ID.
    let source = known_source.unwrap_or_else(|| sources.add(name, text));
    for exposure in &mut found {
        exposure.span.source = source;
    }
    // Drop the values that only refer to something, such as the name of a Docker secret.
    super::references::remove(&mut found, stack, sources, disk);
    found
}

/// Whether the final value of a `variable` of the deploy contains the `secret` that an env file gives it. A later file
/// can replace the value, and a shell can compute it.
fn still_holds(environment: &Environment, variable: &str, secret: &str) -> bool {
    match environment.get(variable) {
        Some(value) => value.contains(secret),
        // A value with bytes that are not valid text is unknown, so it is assumed to be kept.
        None => has_replaced_bytes(secret),
    }
}

/// Whether a `secret` is neither a placeholder nor a sample, such as `postgres` or `dev-password-1`.
fn is_real_key(exposure: &Exposure, secret: &str) -> bool {
    // The user of a database is a common sample for its password, and so is a name such as `shop_local` or `minio123`.
    let is_word = |part: &str| {
        let letters = part.trim_end_matches(|it: char| it.is_ascii_digit());
        part.len() - letters.len() <= "2024".len()
            && letters.chars().all(|it| it.is_ascii_lowercase())
    };
    let may_be_name = secret.split(['-', '_']).all(is_word);
    let is_made_up = may_be_name || is_sample(secret);
    exposure.leak.gravity == LeakSeverity::Major && (has_shape(&exposure.leak) || !is_made_up)
}

/// Whether a value says in capitals where the real one belongs, as `SET_IN_PORTAINER` does. A passphrase such as
/// `BLUE_HORSE_STAPLE` doesn't.
fn is_instruction(value: &str) -> bool {
    const VERBS: &str = "ADD ASK CHANGE CHOOSE CONFIGURE COPY CREATE DEFINE EDIT ENTER FILL GENERATE GET INJECT INSERT \
        LOAD MANAGE OBTAIN OVERRIDDEN OVERRIDE PASTE PROVIDE PUT REPLACE REQUIRE SEE SET STORE SUPPLIED SUPPLY UPDATE USE";
    let is_verb = |word: &str| {
        let forms = [Some(word), word.strip_suffix('D'), word.strip_suffix("ED")];
        VERBS.split(' ').any(|verb| forms.contains(&Some(verb)))
    };

    let words: Vec<_> = value.split(['_', '-', ' ']).filter(|it| !it.is_empty()).collect();
    let names_place = matches!(words[..], ["FROM" | "IN" | "VIA", _, ..]);
    words.len() > 1
        && words.iter().all(|word| word.bytes().all(|it| it.is_ascii_uppercase()))
        && (names_place || words.into_iter().any(is_verb))
}

/// Whether a value is a placeholder that repeats one letter in the place of a key, as `sk-XXXXXXXX` and `AKIAXXXXXXXX`
/// do. Only a provider's short prefix may precede the letters.
fn is_crossed_out(value: &str) -> bool {
    const FEWEST_CROSSES: usize = 4;
    const SHORTEST_RUN: usize = 8;

    let Some(letter) = value.trim_end_matches(SEPARATORS).chars().next_back() else { return false };
    let prefix = value.trim_end_matches(|it| it == letter || SEPARATORS.contains(&it));
    if !letter.is_ascii_alphabetic() || !is_provider_prefix(prefix) {
        return false;
    }

    // A real key can end in a few equal letters, as `K7Q2M9-ZP4RT8-AAAA` does, so the run must be long.
    let run = value[prefix.len()..].matches(letter).count();
    if run >= SHORTEST_RUN.max(prefix.len()) {
        return true;
    }
    // A few `X`s are enough in `sk-proj-XXXX`, but not after what looks like a key, as in `K7Q2M9-ZP4RT8-XXXX`.
    let may_be_key = prefix.contains(char::is_uppercase) && prefix.contains(char::is_numeric);
    matches!(letter, 'x' | 'X') && run >= FEWEST_CROSSES && !may_be_key
}

/// Whether a text can be the prefix that a provider gives its keys, such as `sk-proj`, rather than a generated part.
fn is_provider_prefix(prefix: &str) -> bool {
    /// The length of the longest word in a prefix, such as `github` in `github_pat_`.
    const LONGEST_WORD: usize = 6;
    /// The most words in a prefix, as in `sk-ant-api03-`.
    const MOST_WORDS: usize = 3;

    // A long word, or one that mixes both cases with digits, is taken to be generated.
    let is_word = |word: &str| {
        let has_both_cases = word.contains(char::is_uppercase) && word.contains(char::is_lowercase);
        word.len() <= LONGEST_WORD && (!has_both_cases || word.chars().all(char::is_alphabetic))
    };
    prefix.split(SEPARATORS).count() <= MOST_WORDS && prefix.split(SEPARATORS).all(is_word)
}

/// Whether a stack uses a `variable` only for the names of secrets and configs, as in `name: ${DB_SECRET}`.
fn only_names_objects(variable: &str, stack: &Stack) -> bool {
    let mut uses = stack.variables.iter().filter(|it| it.name == variable).peekable();
    uses.peek().is_some()
        && uses.all(|usage| {
            usage.path.first().is_some_and(|section| section == "secrets" || section == "configs")
        })
}

fn script_text(stack: &Stack, disk: &dyn Files) -> Option<String> {
    Some(decode_lossy(&disk.read(&stack.script.as_ref()?.path).ok()?))
}

/// Returns the variables of the deploy that any part of a stack takes.
fn variables_of_stack(stack: &Stack) -> FxHashSet<&str> {
    let of_services = stack.services.iter().flat_map(|it| &it.environment);
    let passed =
        of_services.filter(|it| it.from_shell || it.value.is_none()).map(|it| it.name.as_str());
    stack.variables.iter().map(|it| it.name.as_str()).chain(passed).collect()
}

/// Returns the name that an env file sets in the line of a byte offset.
pub(super) fn variable_at(text: &str, offset: usize) -> &str {
    let line = text[..offset].rsplit('\n').next().unwrap_or_default();
    let name = line.split('=').next().unwrap_or_default().trim();
    name.trim_prefix("export ").trim_start()
}

/// Returns the variables of the deploy that the `environment` of a service takes.
fn variables_of_services(stack: &Stack) -> FxHashSet<&str> {
    let all = || stack.services.iter().flat_map(|it| &it.environment);
    let values: FxHashSet<_> = all().map(|it| it.place.span).collect();
    let uses = stack.variables.iter().filter(|it| values.contains(&it.place.span));
    let passed = all().filter(|it| it.from_shell).map(|it| it.name.as_str());
    uses.map(|it| it.name.as_str()).chain(passed).collect()
}
