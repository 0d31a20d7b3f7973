//! Removes the quotes and escapes of shell text, and keeps the offset of each piece that is left.

use crate::shell::quote;

/// A part of a text that a shell treats in one way.
#[derive(Clone, Copy, Debug)]
pub struct ShellPiece<'t> {
    pub kind: PieceKind,
    /// The offset in bytes of `text`.
    pub at: usize,
    pub text: &'t str,
}

/// What a shell does with a [`ShellPiece`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PieceKind {
    /// One character outside quotes. It can be an operator, end a word or start a comment.
    Bare(char),
    /// Text that stands for itself. A double quote gives an empty piece, because `""` is a word.
    Literal,
    /// `$NAME`, `${…}`, `$(…)`, a command in backticks, or any other `$`.
    Expansion { is_quoted: bool },
}

/// The pieces of a word or a script.
#[derive(Debug)]
pub struct ShellPieces<'t> {
    text: &'t str,
    at: usize,
    in_double_quotes: bool,
    /// Whether the text has ended within single quotes, or after a backslash.
    is_cut: bool,
    /// Whether a backslash escapes any character within double quotes too.
    escapes_all: bool,
}

impl<'t> ShellPieces<'t> {
    /// Starts outside all quotes.
    pub fn of(text: &'t str) -> Self {
        Self { text, at: 0, in_double_quotes: false, is_cut: false, escapes_all: false }
    }

    /// Like [`Self::of`], but drops each backslash within double quotes, as Docker does when it splits a `command`.
    pub fn of_command(text: &'t str) -> Self {
        Self { escapes_all: true, ..Self::of(text) }
    }

    /// Whether the pieces so far leave no quote or escape open.
    pub fn is_closed(&self) -> bool {
        !self.in_double_quotes && !self.is_cut
    }

    /// Skips a comment, up to the next line break.
    pub(crate) fn skip_comment(&mut self) {
        self.at = self.text[self.at..].find('\n').map_or(self.text.len(), |it| self.at + it);
    }

    /// Consumes `length` bytes as one piece.
    fn consume(&mut self, kind: PieceKind, length: usize) -> ShellPiece<'t> {
        let at = self.at;
        self.at += length;
        ShellPiece { kind, at, text: &self.text[at..self.at] }
    }

    fn single_quoted(&mut self) -> ShellPiece<'t> {
        self.at += 1;
        let rest = &self.text[self.at..];
        let end = rest.find('\'');
        let piece = self.consume(PieceKind::Literal, end.unwrap_or(rest.len()));

        self.is_cut = end.is_none();
        self.at += usize::from(end.is_some());
        piece
    }

    fn escaped(&mut self) -> ShellPiece<'t> {
        self.at += 1;
        let character = self.text[self.at..].chars().next();
        self.is_cut = character.is_none();
        self.consume(PieceKind::Literal, character.map_or(0, char::len_utf8))
    }
}

impl<'t> Iterator for ShellPieces<'t> {
    type Item = ShellPiece<'t>;

    /// Returns the next piece without its quotes and escapes: an unquoted character, literal text, or an expansion
    /// such as `$NAME`. For example, `a'b c'$D` has one of each.
    ///
    /// `quote::step` gives the length of a whole construct such as `$(…)`, so that the quotes inside it don't
    /// count.
    fn next(&mut self) -> Option<ShellPiece<'t>> {
        // A backslash at the end of a line joins it to the next.
        while self.text[self.at..].starts_with("\\\n") {
            self.at += 2;
        }

        let rest = &self.text[self.at..];
        // This is only about double quotes, because `single_quoted` consumes a whole string at once.
        let is_quoted = self.in_double_quotes;
        let expansion = PieceKind::Expansion { is_quoted };

        Some(match rest.chars().next()? {
            '"' => {
                self.in_double_quotes = !is_quoted;
                self.at += 1;
                // The empty piece makes `""` a word.
                self.consume(PieceKind::Literal, 0)
            }
            '\'' if !is_quoted => self.single_quoted(),
            // In double quotes, a shell lets a backslash escape only these four characters.
            '\\' if self.escapes_all
                || !is_quoted
                || rest[1..].starts_with(['$', '`', '"', '\\']) =>
            {
                self.escaped()
            }
            // A stray backtick must not hide the rest of the text.
            '`' if !rest[1..].contains('`') => self.consume(expansion, 1),
            '`' => self.consume(expansion, quote::step(rest)),
            '$' => self.consume(expansion, quote::step(rest) + name_length(&rest[1..])),
            other if is_quoted => self.consume(PieceKind::Literal, other.len_utf8()),
            other => self.consume(PieceKind::Bare(other), other.len_utf8()),
        })
    }
}

/// Returns the length of the variable's name at the start of a text, or 0 if there is none.
fn name_length(text: &str) -> usize {
    if text.starts_with(|it: char| it.is_ascii_digit()) {
        return 0;
    }
    text.bytes().take_while(|it| it.is_ascii_alphanumeric() || *it == b'_').count()
}

/// Returns the offsets in bytes at which an unquoted `sign` starts a line or follows a space.
pub(crate) fn leading_signs(line: &str, sign: char) -> impl Iterator<Item = usize> {
    // Most lines lack the sign, and need not be split.
    let searched = if line.contains(sign) { line } else { "" };

    let mut follows_space = true;
    ShellPieces::of(searched).filter_map(move |piece| {
        let is_sign = follows_space && piece.kind == PieceKind::Bare(sign);
        follows_space = matches!(piece.kind, PieceKind::Bare(it) if it.is_ascii_whitespace());
        is_sign.then_some(piece.at)
    })
}

/// Returns a line without its comment and the white space at its end.
pub fn without_comment(line: &str) -> &str {
    let end = leading_signs(line, '#').next().unwrap_or(line.len());
    line[..end].trim_end()
}
