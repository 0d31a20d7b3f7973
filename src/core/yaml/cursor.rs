//! A cursor over the input that counts lines and columns as Docker does.

/// A position in the input. All fields are 0-based, and `column` counts characters.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct InputPosition {
    /// The byte offset.
    pub(super) at: u32,
    pub(super) line: u32,
    pub(super) column: u32,
}

impl InputPosition {
    /// Returns the position after the punctuation mark at this one.
    pub(super) fn next(self) -> Self {
        Self { at: self.at + 1, column: self.column + 1, ..self }
    }
}

/// The current read position. Bytes past the end read as zero.
#[derive(Clone, Debug)]
pub(super) struct InputCursor<'t> {
    text: &'t str,
    bytes: &'t [u8],
    /// The byte offset.
    pub(super) at: usize,
    /// The number of UTF-8 continuation bytes before `at`.
    inner: usize,
    pub(super) line: usize,
    /// The character index at which the current line starts.
    line_index: usize,
}

const BYTE_ORDER_MARK: &str = "\u{feff}";

impl<'t> InputCursor<'t> {
    /// Creates a cursor over the first `limit` bytes of `text`, skipping a byte order mark.
    pub(super) fn new(text: &'t str, limit: usize) -> Self {
        let text = text.get(..limit).unwrap_or(text);
        let skipped = if text.starts_with(BYTE_ORDER_MARK) { BYTE_ORDER_MARK.len() } else { 0 };
        Self { text, bytes: text.as_bytes(), at: skipped, inner: skipped, line: 0, line_index: 0 }
    }

    #[inline]
    pub(super) fn mark(&self) -> InputPosition {
        InputPosition { at: self.at as u32, line: self.line as u32, column: self.column() as u32 }
    }

    #[inline]
    pub(super) fn column(&self) -> usize {
        self.at - self.inner - self.line_index
    }

    #[inline]
    pub(super) fn is_at_end(&self) -> bool {
        self.at >= self.bytes.len()
    }

    #[inline]
    pub(super) fn byte(&self) -> u8 {
        self.bytes.get(self.at).copied().unwrap_or(0)
    }

    #[inline]
    pub(super) fn peek(&self, ahead: usize) -> u8 {
        self.bytes.get(self.at + ahead).copied().unwrap_or(0)
    }

    /// Returns the input from the byte offset `start` to the cursor.
    #[inline]
    pub(super) fn since(&self, start: usize) -> &'t str {
        self.slice(start, self.at)
    }

    #[inline]
    pub(super) fn slice(&self, start: usize, end: usize) -> &'t str {
        self.text.get(start..end).unwrap_or_default()
    }

    /// Returns the unread input.
    #[inline]
    pub(super) fn rest(&self) -> &'t [u8] {
        self.bytes.get(self.at..).unwrap_or_default()
    }

    /// Advances by `bytes` bytes, which must not include a line break.
    #[inline]
    pub(super) fn advance(&mut self, bytes: usize) {
        let end = (self.at + bytes).min(self.bytes.len());
        let passed = &self.bytes[self.at..end];
        if !passed.is_ascii() {
            self.inner += passed.iter().filter(|&&byte| byte & 0xC0 == 0x80).count();
        }
        self.at = end;
    }

    /// Skips `expected` if it is at the cursor.
    pub(super) fn eat(&mut self, expected: &str) -> bool {
        let is_there = self.rest().starts_with(expected.as_bytes());
        if is_there {
            self.advance(expected.len());
        }
        is_there
    }

    /// Skips and returns the bytes that `accepts`, which must not include a line break.
    pub(super) fn take_while(&mut self, accepts: impl Fn(u8) -> bool) -> &'t str {
        let start = self.at;
        self.advance(self.rest().iter().take_while(|&&it| accepts(it)).count());
        self.since(start)
    }

    /// Returns the number with `digits` hexadecimal digits that is `ahead` bytes after the cursor.
    pub(super) fn hexadecimal(&self, ahead: usize, digits: usize) -> Option<u32> {
        let digit = |at: usize| char::from(self.peek(ahead + at)).to_digit(16);
        (0..digits).try_fold(0, |number, at| Some(number << 4 | digit(at)?))
    }

    /// Returns the length of the line break `ahead` bytes after the cursor, or 0 if there is none.
    #[inline]
    pub(super) fn break_width(&self, ahead: usize) -> usize {
        break_width(self.bytes, self.at + ahead)
    }

    #[inline]
    pub(super) fn is_break(&self) -> bool {
        self.break_width(0) > 0
    }

    /// Skips a line break and returns its normalized form: `\n`, or the Unicode line or paragraph
    /// separator itself.
    pub(super) fn skip_break(&mut self) -> &'static str {
        let width = self.break_width(0);
        if width == 0 {
            return "";
        }

        let last = self.peek(width - 1);
        // Columns count characters, so `at - inner` must be the index of a character: `inner` counts the UTF-8
        // continuation bytes. `\r\n` has two characters, whereas a break outside ASCII is one character of several
        // bytes.
        let characters = if self.byte() < 0x80 { width } else { 1 };
        self.inner += width - characters;
        self.at += width;
        self.line += 1;
        self.line_index = self.at - self.inner;

        // The only breaks of three bytes are U+2028 (`E2 80 A8`) and U+2029 (`E2 80 A9`).
        match (width, last) {
            (3, 0xA8) => "\u{2028}",
            (3, _) => "\u{2029}",
            _ => "\n",
        }
    }

    /// Starts a new line if the input does not end with a line break.
    pub(super) fn force_new_line(&mut self) {
        if self.column() > 0 {
            self.line += 1;
            self.line_index = self.at - self.inner;
        }
    }

    #[inline]
    pub(super) fn is_blank(&self, ahead: usize) -> bool {
        is_blank(self.peek(ahead))
    }

    /// Whether there is a space, a tab, a line break or the end `ahead` bytes after the cursor.
    #[inline]
    pub(super) fn is_blank_or_end(&self, ahead: usize) -> bool {
        is_blank(self.peek(ahead)) || self.is_line_end(ahead)
    }

    /// Whether there is a line break or the end `ahead` bytes after the cursor.
    #[inline]
    pub(super) fn is_line_end(&self, ahead: usize) -> bool {
        self.at + ahead >= self.bytes.len() || self.break_width(ahead) > 0
    }

    #[inline]
    pub(super) fn skip_blanks(&mut self) {
        let rest = self.rest();
        self.at += rest.iter().position(|&byte| !is_blank(byte)).unwrap_or(rest.len());
    }

    #[inline]
    pub(super) fn skip_spaces(&mut self) {
        let rest = self.rest();
        self.at += rest.iter().position(|&byte| byte != b' ').unwrap_or(rest.len());
    }

    /// Advances to the next line break without consuming it.
    pub(super) fn skip_line_rest(&mut self) {
        let rest = self.rest();
        let may_break = |&byte: &u8| matches!(byte, b'\n' | b'\r' | 0xC2 | 0xE2);
        let mut width = 0;
        while let Some(at) = rest[width..].iter().position(may_break) {
            width += at;
            if self.break_width(width) > 0 {
                return self.advance(width);
            }
            width += 1;
        }
        self.advance(rest.len());
    }

    /// Whether the cursor is at a `---` or `...` marker at the start of a line.
    #[inline]
    pub(super) fn is_document_indicator(&self) -> bool {
        let may_start_marker = matches!(self.byte(), b'-' | b'.') && self.column() == 0;
        let is_at_marker = || self.rest().starts_with(b"---") || self.rest().starts_with(b"...");
        may_start_marker && is_at_marker() && self.is_blank_or_end(3)
    }
}

/// Returns the length of the line break at `at`, or 0 if there is none.
#[inline]
pub(super) fn break_width(bytes: &[u8], at: usize) -> usize {
    let byte = |ahead: usize| bytes.get(at + ahead).copied().unwrap_or(0);
    match byte(0) {
        b'\n' => 1,
        b'\r' => 1 + usize::from(byte(1) == b'\n'),
        0xC2 if byte(1) == 0x85 => 2,
        0xE2 if byte(1) == 0x80 && matches!(byte(2), 0xA8 | 0xA9) => 3,
        _ => 0,
    }
}

#[inline]
pub(super) fn is_blank(byte: u8) -> bool {
    byte == b' ' || byte == b'\t'
}

/// Whether `byte` is allowed in the name of an anchor, tag handle or directive.
#[inline]
pub(super) fn is_name(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || byte == b'_' || byte == b'-'
}

/// Whether the character at `at` is forbidden in YAML.
fn is_forbidden(bytes: &[u8], at: usize) -> bool {
    let byte = |ahead: usize| bytes.get(at + ahead).copied().unwrap_or(0);
    match byte(0) {
        b'\t' | b'\n' | b'\r' => false,
        0..=0x1F | 0x7F => true,
        0xC2 => matches!(byte(1), 0x80..=0x9F) && byte(1) != 0x85,
        0xEF => byte(1) == 0xBF && matches!(byte(2), 0xBE | 0xBF),
        _ => false,
    }
}

/// Finds the first forbidden character, and returns the offsets of its block and of the character.
/// go-yaml decodes 512 bytes at a time and rejects the whole block.
pub(super) fn first_unreadable(text: &str) -> Option<(usize, usize)> {
    const BLOCK_SIZE: usize = 512;

    let at = first_forbidden(text.as_bytes())?;
    let mut block = 0;
    loop {
        let next = text.floor_char_boundary(block + BLOCK_SIZE);
        if next > at {
            return Some((block, at));
        }
        block = next;
    }
}

/// Returns the offset of the first character that YAML forbids.
fn first_forbidden(bytes: &[u8]) -> Option<usize> {
    const CHUNK_SIZE: usize = 64;

    // Skip chunks without a suspicious byte. This check has no branches, so it is fast.
    let suspicious = |byte: u8| matches!(byte, 0..=9 | 11..=0x1F | 0x7F | 0xC2 | 0xEF);
    bytes.chunks(CHUNK_SIZE).enumerate().find_map(|(number, chunk)| {
        if !chunk.iter().fold(false, |found, &byte| found | suspicious(byte)) {
            return None;
        }
        let start = number * CHUNK_SIZE;
        (start..start + chunk.len()).find(|&at| is_forbidden(bytes, at))
    })
}
