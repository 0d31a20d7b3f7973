//! Skips the whitespace and comments between tokens.

use super::{CommentRange, Scanner};
use crate::yaml::compose::MAX_NODES;
use crate::yaml::cursor::{break_width, is_blank};

/// The number of bytes that go-yaml looks ahead for another comment.
const LOOK_AHEAD: usize = 512;

impl Scanner<'_> {
    /// Advances to the next token. Tabs are not skipped in indentation.
    pub(super) fn skip_to_token(&mut self) {
        loop {
            let tabs = self.in_flow() || !self.key_allowed;
            if tabs {
                self.input.skip_blanks();
            } else {
                self.input.skip_spaces();
            }
            if self.input.byte() == b'#' {
                self.skip_comments();
            }
            if !self.input.is_break() {
                break;
            }
            self.input.skip_break();
            if !self.in_flow() {
                self.key_allowed = true;
            }
        }
    }

    /// Skips a comment and the comments that closely follow it, even if they are indented with
    /// tabs.
    fn skip_comments(&mut self) {
        self.skip_comment();
        loop {
            let rest = self.input.rest();
            let ahead = (0..rest.len().min(LOOK_AHEAD))
                .find(|&at| !is_blank(rest[at]) && break_width(rest, at) == 0);
            let Some(ahead) = ahead.filter(|&at| rest[at] == b'#') else { break };
            let target = self.input.at + ahead;
            while self.input.at < target {
                self.input.skip_blanks();
                self.input.skip_break();
            }
            self.skip_comment();
        }
    }

    /// Skips a comment after a token on the same line, even if tabs precede it.
    pub(super) fn skip_line_comment(&mut self) {
        let rest = self.input.rest();
        let blanks = rest.iter().take(LOOK_AHEAD).take_while(|&&byte| is_blank(byte)).count();
        if blanks < LOOK_AHEAD && rest.get(blanks) == Some(&b'#') && !self.is_at_line_start() {
            self.input.advance(blanks);
            self.skip_comment();
        }
    }

    fn is_at_line_start(&self) -> bool {
        let before = self.input.since(0).trim_end_matches([' ', '\t']);
        before.is_empty() || before.ends_with(['\n', '\r', '\u{85}', '\u{2028}', '\u{2029}'])
    }

    pub(super) fn skip_comment(&mut self) {
        let start = self.input.at as u32;
        self.input.skip_line_rest();
        if self.comments.len() <= MAX_NODES {
            self.comments.push(CommentRange { start, end: self.input.at as u32 });
        }
    }
}
