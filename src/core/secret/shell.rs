//! Splits shell scripts into commands and words, keeping the source offset of each byte.

use crate::shell::{PieceKind, ShellPieces};

/// A shell word with its quotes and escapes removed.
#[derive(Clone, Debug, Default)]
pub(super) struct UnquotedWord {
    pub text: String,
    /// The index of the list item that contains the word.
    pub item: usize,
    /// For each byte of `text`, its offset in the list item.
    pub at: Vec<usize>,
}

impl UnquotedWord {
    /// Creates a word from unmodified text that starts at offset `from` of a list item.
    pub(super) fn verbatim(text: &str, from: usize, item: usize) -> Self {
        Self { text: text.to_owned(), item, at: (from..from + text.len()).collect() }
    }

    /// Maps the range `from..to` of the word to a byte range of its list item.
    pub(super) fn range(&self, from: usize, to: usize) -> std::ops::Range<usize> {
        let start = self.at.get(from).copied().unwrap_or_default();
        let last = if to > from { self.at.get(to - 1) } else { None };
        start..last.map_or(start, |it| it + 1)
    }
}

/// Splits a script into commands, each a list of words. Its grammar is ignored, so that the lines of a here-document and
/// of an invalid script are searched too.
pub(super) fn commands(script: &UnquotedWord) -> Vec<Vec<UnquotedWord>> {
    let mut commands = Vec::new();
    let mut command = Vec::new();
    let mut word: Option<UnquotedWord> = None;

    let mut pieces = ShellPieces::of_command(&script.text);
    while let Some(piece) = pieces.next() {
        match piece.kind {
            PieceKind::Bare('#') if word.is_none() => pieces.skip_comment(),
            PieceKind::Bare(';' | '|' | '&' | '\n' | '(' | ')') => {
                command.extend(word.take());
                commands.push(std::mem::take(&mut command));
            }
            PieceKind::Bare(space) if space.is_whitespace() => command.extend(word.take()),
            _ => {
                // Removing quotes shifts the text, so each byte keeps its source offset for locating a leak.
                let offsets = script.at.get(piece.at..piece.at + piece.text.len());
                let word = word.get_or_insert_with(|| UnquotedWord {
                    item: script.item,
                    ..UnquotedWord::default()
                });
                word.text.push_str(piece.text);
                word.at.extend_from_slice(offsets.unwrap_or_default());
            }
        }
    }

    command.extend(word);
    commands.push(command);
    commands.retain(|it| !it.is_empty());
    commands
}

/// Returns the `command` or `entrypoint` of a service with a space for each byte of its comments and of its line
/// breaks outside quotes.
///
/// No shell reads such a string. Docker splits it at line breaks as at spaces, so `-pSECRET` on a line of its own is
/// still an argument of the `mysqldump` above it. In the quoted script of `sh -c`, a line break does end a command.
pub fn with_joined_lines(command: &str) -> String {
    let mut joined = command.as_bytes().to_vec();
    let mut is_between_words = true;

    let mut pieces = ShellPieces::of_command(command);
    while let Some(piece) = pieces.next() {
        match piece.kind {
            PieceKind::Bare('#') if is_between_words => {
                pieces.skip_comment();
                let length = command[piece.at..].find('\n').unwrap_or_default();
                joined[piece.at..piece.at + length].fill(b' ');
            }
            PieceKind::Bare('\n' | '\r' | '\t' | ' ') => {
                joined[piece.at] = b' ';
                is_between_words = true;
            }
            _ => is_between_words = false,
        }
    }
    String::from_utf8_lossy(&joined).into_owned()
}

#[cfg(test)]
mod tests {
    use super::{UnquotedWord, commands};

    #[test]
    fn splits_scripts_into_commands_and_words() {
        for (script, words) in [
            ("a 'b c' \"d\\\"e\" f\\ g", "a|b c|d\"e|f g"),
            ("a --x=\"$(cat /x y)\" b", "a|--x=$(cat /x y)|b"),
            ("a x=`b c; d` e`f", "a|x=`b c; d`|e`f"),
            ("a && b; c | d", "a/b/c/d"),
            ("a '' b", "a||b"),
            (r#"sh -c "a \ --b""#, "sh|-c|a  --b"),
            ("(a; b)", "a/b"),
            ("a # don't\nb c#d", "a/b|c#d"),
        ] {
            let commands = commands(&UnquotedWord::verbatim(script, 0, 0));
            let texts = |it: &Vec<UnquotedWord>| {
                it.iter().map(|word| word.text.clone()).collect::<Vec<_>>().join("|")
            };
            assert_eq!(commands.iter().map(texts).collect::<Vec<_>>().join("/"), words, "{script}");
        }
    }

    #[test]
    fn words_map_back_to_source_offsets() {
        let script = "a 'b c'";
        let words = commands(&UnquotedWord::verbatim(script, 10, 0)).remove(0);
        assert_eq!(words[1].range(0, 3), 13..16);
        assert_eq!(words[1].range(2, 2), 15..15);
    }
}
