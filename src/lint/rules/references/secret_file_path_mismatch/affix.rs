//! Tells whether two names of secrets, of which one has more words, can stand for the same credential.

/// The words that make another credential of a name: `replica_db_password` is not `db_password`.
const PURPOSES: &str = "admin backup ca cert crt id key pass passwd password pub readonly replica replication ro root \
    token user username";

/// The words for the environments to which a stack is deployed.
const ENVIRONMENTS: &str =
    "dev development live prd preprod prod production qa stage staging stg test uat";

/// The words by which the name of an existing secret differs from a name that a path has.
#[derive(Clone, Copy)]
pub(super) enum Affix {
    /// They only name the stack, the service, an environment or a version, as in `shop_api_key_v2`.
    Neutral,
    /// The existing secret has another prefix. That can be a project, but also a provider, as in `mailgun_api_key`.
    OtherPrefix,
}

impl Affix {
    /// Returns `None` if the `existing` secret is not the `wanted` one. `owners` are the names of the stack and the service.
    pub(super) fn between(existing: &str, wanted: &str, owners: [&str; 2]) -> Option<Self> {
        let existing = words(existing);
        let wanted = words(wanted);
        let is_existing_longer = existing.len() > wanted.len();
        let (long, short) =
            if is_existing_longer { (existing, wanted) } else { (wanted, existing) };
        if short.is_empty() {
            return None;
        }

        let start = long.windows(short.len()).position(|it| it == short)?;
        let owners: Vec<_> = owners.into_iter().flat_map(words).collect();
        let is_neutral = |word: &String| {
            owners.contains(word) || is_listed(word, ENVIRONMENTS) || is_version(word)
        };
        if !long[start + short.len()..].iter().all(is_neutral) {
            return None;
        }

        let prefix: Vec<_> = long[..start].iter().filter(|it| !is_neutral(it)).collect();
        if prefix.is_empty() {
            return Some(Self::Neutral);
        }
        // `smtp_password` is not the only thing that `password` can mean.
        let is_specific = short.iter().any(|it| !is_listed(it, PURPOSES));
        let keeps_purpose = !prefix.iter().any(|it| is_listed(it, PURPOSES));
        (is_existing_longer && is_specific && keeps_purpose).then_some(Self::OtherPrefix)
    }
}

/// Whether the name of a `secret` has each word of a `variable`. `mailgun_api_key` lacks one of `STRIPE_API_KEY_FILE`.
pub(super) fn has_words_of(secret: &str, variable: &str) -> bool {
    let of_secret = words(secret);
    words(variable).iter().all(|it| it == "file" || of_secret.contains(it))
}

fn words(name: &str) -> Vec<String> {
    name.split(['_', '-', '.']).filter(|it| !it.is_empty()).map(str::to_lowercase).collect()
}

fn is_listed(word: &str, list: &str) -> bool {
    list.split(' ').any(|it| it == word)
}

/// Whether a word is a version or a date, such as `v2` or `20260114`.
fn is_version(word: &str) -> bool {
    let number = word.trim_prefix('v');
    !number.is_empty() && number.bytes().all(|it| it.is_ascii_digit())
}
