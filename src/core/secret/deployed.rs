//! Credentials in the values of a service after interpolation, where `$` is an ordinary character.

use std::ops::Range;

use crate::secret::caution::joined;
use crate::secret::text::Text;
use crate::secret::{find, find_in_words, login};

/// Returns the byte ranges of the credentials in a value that Docker has already interpolated.
pub fn in_deployed(text: &Text) -> Vec<Range<usize>> {
    let value = &escape_dollars(text.value);
    let leaks = find(&Text { value, ..*text });
    if leaks.is_empty() {
        return text.name.and_then(|name| login::in_header(name, text.value)).into_iter().collect();
    }
    leaks.iter().map(|it| unescaped(text.value, &it.range)).collect()
}

/// Like [`in_deployed`], for each argument of a command.
pub fn in_deployed_words(words: &[&str]) -> Vec<Vec<Range<usize>>> {
    let mut credentials = leaks_by_word(words);
    add_logins(words, &mut credentials);
    credentials.into_iter().map(joined).collect()
}

/// Returns the byte ranges of the leaks in each argument of a deployed command.
fn leaks_by_word(words: &[&str]) -> Vec<Vec<Range<usize>>> {
    let escaped_words: Vec<String> = words.iter().map(|word| escape_dollars(word)).collect();
    let escaped_words: Vec<&str> = escaped_words.iter().map(String::as_str).collect();

    let mut ranges = vec![Vec::new(); words.len()];
    for (index, leak) in find_in_words(&escaped_words) {
        ranges[index].push(unescaped(words[index], &leak.range));
    }
    ranges
}

/// Adds the logins of a command to `credentials`, which has a list of byte ranges for each argument.
///
/// In `sentinel auth-pass mymaster Vq9tLm2Xw4`, only an earlier argument shows that the last one is a password. So the
/// arguments are searched as one line, and each login is assigned to the argument in which it starts.
fn add_logins(words: &[&str], credentials: &mut [Vec<Range<usize>>]) {
    const SEPARATOR: &str = " ";
    let command_line = words.join(SEPARATOR);
    let mut logins = joined(login::in_text(&command_line)).into_iter().peekable();

    let mut word_start = 0;
    for (word, ranges) in words.iter().zip(credentials) {
        let word_end = word_start + word.len();
        while let Some(in_line) = logins.next_if(|login| login.start <= word_end) {
            let clipped_end = in_line.end.min(word_end);
            let in_word = in_line.start - word_start..clipped_end - word_start;
            ranges.push(in_word);
        }
        word_start = word_end + SEPARATOR.len();
    }
}

/// Writes a deployed value as a stack file would, with `$$` for each dollar sign.
///
/// The detectors expect the syntax of a stack file. They would take the `$tail` in `--password=k7$tail` for a variable,
/// although in a deployed service it is a part of the password.
fn escape_dollars(value: &str) -> String {
    value.replace('$', "$$")
}

/// Converts a range in the result of [`escape_dollars`] to the range in the original `value`.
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
