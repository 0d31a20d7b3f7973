//! The token cursor and error messages of the template parser.

use crate::stack::refused::{TemplateFault, TemplateFaultKind};
use crate::value::quote::quote;
use crate::value::template::lex::{Kind, Token, tokens};

/// The reason why parsing stopped.
pub(super) enum Stop {
    Refused(TemplateFault),
    /// The template exceeds this parser's limit on nesting or variables.
    LimitExceeded,
}

pub(super) type ParseResult<T> = Result<T, Stop>;

const MAX_DEPTH: usize = 60;

pub(super) struct Parser<'a> {
    text: &'a str,
    /// The byte offsets of the line breaks.
    breaks: Vec<usize>,
    /// The tokens. The last one marks the end or an error, and is repeated when read past.
    tokens: Vec<Token<'a>>,
    pub(super) next: usize,
    /// The names of the variables in scope.
    pub(super) variables: Vec<String>,
    /// The 1-based line on which the current action started.
    pub(super) action_line: usize,
    /// The number of open `range` blocks.
    pub(super) ranges: usize,
    /// The number of open blocks and parentheses.
    depth: usize,
}
impl<'a> Parser<'a> {
    pub(super) fn new(text: &'a str) -> Self {
        Self {
            text,
            breaks: text.match_indices('\n').map(|(at, _)| at).collect(),
            tokens: tokens(text),
            next: 0,
            variables: vec!["$".to_owned()],
            action_line: 1,
            ranges: 0,
            depth: 0,
        }
    }

    pub(super) fn peek(&self) -> Token<'a> {
        let last = self.tokens.len().saturating_sub(1);
        let end = Token { kind: Kind::End, at: self.text.len(), text: "" };
        self.tokens.get(self.next.min(last)).cloned().unwrap_or(end)
    }

    pub(super) fn take(&mut self) -> Token<'a> {
        let token = self.peek();
        self.next += 1;
        token
    }

    pub(super) fn skip_space(&mut self) {
        while self.peek().kind == Kind::Space {
            self.next += 1;
        }
    }

    pub(super) fn take_non_space(&mut self) -> Token<'a> {
        self.skip_space();
        self.take()
    }

    pub(super) fn is_keyword(&self, word: &str) -> bool {
        let token = self.peek();
        token.kind == Kind::Keyword && token.text == word
    }

    pub(super) fn line(&self, at: usize) -> usize {
        1 + self.breaks.partition_point(|&it| it < at)
    }

    pub(super) fn refuse<T>(&self, message: impl std::fmt::Display) -> ParseResult<T> {
        self.refuse_as(TemplateFaultKind::Syntax, message)
    }

    pub(super) fn refuse_as<T>(
        &self,
        kind: TemplateFaultKind,
        message: impl std::fmt::Display,
    ) -> ParseResult<T> {
        let at = self.next.saturating_sub(1).min(self.tokens.len().saturating_sub(1));
        let line = self.line(self.tokens.get(at).map_or(0, |it| it.at));
        let words = format!("template: expansion:{line}: {message}");
        Err(Stop::Refused(TemplateFault::new(kind, words)))
    }

    pub(super) fn unexpected<T>(&self, token: &Token, context: &str) -> ParseResult<T> {
        let shown = match &token.kind {
            Kind::Error(message) => return self.refuse(self.started(message, " in action", token)),
            Kind::Unclosed => return self.refuse(self.started("unclosed action", "", token)),
            Kind::End => "EOF".to_owned(),
            Kind::Keyword => format!("<{}>", token.text),
            _ if token.text.len() > 10 => {
                let first: String = token.text.chars().take(10).collect();
                format!("{}...", quote(&first))
            }
            _ => quote(token.text),
        };
        self.refuse(format!("unexpected {shown} in {context}"))
    }

    /// Appends the action's first line to `message` if the error is on a different line.
    fn started(&self, message: &str, action: &str, token: &Token) -> String {
        if self.action_line == self.line(token.at) {
            return message.to_owned();
        }
        format!("{message}{action} started at expansion:{}", self.action_line)
    }

    pub(super) fn nested<T>(
        &mut self,
        read: impl FnOnce(&mut Self) -> ParseResult<T>,
    ) -> ParseResult<T> {
        if self.depth >= MAX_DEPTH {
            return Err(Stop::LimitExceeded);
        }
        self.depth += 1;
        let result = read(self);
        self.depth -= 1;
        result
    }
}
