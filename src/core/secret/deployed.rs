//! Credentials in the values of a service after interpolation, where `$` is an ordinary character.

use std::ops::Range;

use crate::secret::caution::joined;
use crate::secret::text::Text;
use crate::secret::{find, find_in_words, login};

/// Returns the byte ranges of the credentials in a value that Docker has already interpolated.
#[doc(hidden)]
pub fn in_deployed(text: &Text) -> Vec<Range<usize>> {
    let value = &text.value.replace('$', "$$");
    let leaks = find(&Text { value, ..*text });
    if leaks.is_empty() {
        return text.name.and_then(|name| login::in_header(name, text.value)).into_iter().collect();
    }
    leaks.iter().map(|it| unescaped(text.value, &it.range)).collect()
}

/// Like [`in_deployed`], for each argument of a command.
#[doc(hidden)]
pub fn in_deployed_words(words: &[&str]) -> Vec<Vec<Range<usize>>> {
    let escaped: Vec<String> = words.iter().map(|it| it.replace('$', "$$")).collect();
    let escaped: Vec<&str> = escaped.iter().map(String::as_str).collect();
    let mut found = vec![Vec::new(); words.len()];
    for (at, leak) in find_in_words(&escaped) {
        found[at].push(unescaped(words[at], &leak.range));
    }

    // The password of a directive is in another argument than its keyword.
    let mut logins = joined(login::in_text(&words.join(" "))).into_iter().peekable();
    let mut start = 0;
    for (word, ranges) in words.iter().zip(&mut found) {
        let end = start + word.len();
        while let Some(login) = logins.next_if(|it| it.start <= end) {
            ranges.push(login.start - start..login.end.min(end) - start);
        }
        start = end + " ".len();
    }
    found.into_iter().map(joined).collect()
}

/// Converts a range in a copy of `value` with doubled dollar signs to the range in `value`.
fn unescaped(value: &str, range: &Range<usize>) -> Range<usize> {
    let offset = |escaped: usize| {
        let dollars = value.match_indices('$').enumerate();
        escaped - dollars.take_while(|(before, (at, _))| at + before < escaped).count()
    };
    offset(range.start)..offset(range.end)
}

#[cfg(test)]
mod tests {
    use super::in_deployed_words;

    #[test]
    fn a_dollar_sign_is_a_part_of_the_password() {
        for password in ["k7$tail", "$Vq9tLm2Xw4", "k7$$Vq9-x$", "k7${Vq9"] {
            let option = format!("--password={password}");
            let found = in_deployed_words(&["serve", &option]).remove(1);
            assert_eq!(found.into_iter().map(|it| &option[it]).collect::<Vec<_>>(), [password]);
        }
    }
}
