//! Parses the expressions of routers and constraints: calls with strings, `&&`, `||`, `!` and parentheses.

use crate::behavior::message_format::backticked;

/// The deepest nesting that is parsed.
const MAX_DEPTH: usize = 64;

#[derive(Debug)]
pub(super) enum RuleExpression<'a> {
    Call(MatcherCall<'a>),
    Not(Box<Self>),
    All(Vec<Self>),
    Any(Vec<Self>),
}

/// A matcher with its values, such as ``Host(`example.com`)``.
#[derive(Debug)]
pub(super) struct MatcherCall<'a> {
    pub name: &'a str,
    pub values: Vec<String>,
}

/// Why a text was not parsed.
#[derive(Debug)]
pub(super) enum RuleParseError {
    /// Traefik cannot parse it either. `problem` completes "the rule …".
    Syntax { problem: String, help: &'static str },
    /// It has an unknown part outside of its values, or a form that this parser does not read.
    Unknown,
}

impl<'a> RuleExpression<'a> {
    pub(super) fn calls(&self) -> Vec<&MatcherCall<'a>> {
        match self {
            Self::Call(call) => vec![call],
            Self::Not(inner) => inner.calls(),
            Self::All(all) | Self::Any(all) => all.iter().flat_map(Self::calls).collect(),
        }
    }
}

pub(super) fn parse(text: &str) -> Result<RuleExpression<'_>, RuleParseError> {
    let mut parser = Parser { rest: text, is_at_new_line: false };
    let expression = parser.any(0)?;
    match parser.rest {
        "" => Ok(expression),
        rest if rest.starts_with(')') => Err(syntax("has a `)` without a `(`", "remove it")),
        _ => Err(parser.unexpected("after a matcher", JOIN)),
    }
}

const JOIN: &str = "join matchers with `&&` or `||`";

fn syntax(problem: &str, help: &'static str) -> RuleParseError {
    RuleParseError::Syntax { problem: problem.to_owned(), help }
}

/// Returns the character for which a backslash and `next` stand in double quotes.
fn unescape(next: Option<char>) -> Result<char, RuleParseError> {
    match next {
        Some(it @ ('"' | '\\')) => Ok(it),
        Some(it) if "abfnrtvxuU01234567$".contains(it) => Err(RuleParseError::Unknown),
        _ => {
            Err(syntax("has an unknown escape in double quotes", "put the value between backticks"))
        }
    }
}

struct Parser<'a> {
    rest: &'a str,
    /// Whether a line break is between the last token and `rest`.
    is_at_new_line: bool,
}

impl<'a> Parser<'a> {
    /// Moves past a token of `length` bytes, and the spaces after it.
    fn advance(&mut self, length: usize) {
        let after = &self.rest[length..];
        self.rest = after.trim_ascii_start();
        self.is_at_new_line = after[..after.len() - self.rest.len()].contains('\n');
    }

    fn take(&mut self, token: &str) -> bool {
        let is_next = self.rest.starts_with(token);
        if is_next {
            self.advance(token.len());
        }
        is_next
    }

    /// Like [`Self::take`], after a value or a `)`. Go ends the expression at a line break there.
    fn take_in_line(&mut self, token: &str) -> Result<bool, RuleParseError> {
        if self.is_at_new_line && self.rest.starts_with(token) {
            return Err(syntax(
                &format!("has a line break before `{token}`"),
                "move it to the end of the line before",
            ));
        }
        Ok(self.take(token))
    }

    fn unexpected(&self, position: &str, help: &'static str) -> RuleParseError {
        let mut ends = self.rest.char_indices().skip(1);
        let end = ends.find(|&(_, it)| it.is_whitespace() || "(),`".contains(it));
        let word = &self.rest[..end.map_or(self.rest.len(), |(at, _)| at)];
        match word {
            "" => syntax("ends too early", "close each `(`, and put a matcher after each operator"),
            _ if word.contains("${") || word.starts_with("//") || word.starts_with("/*") => {
                RuleParseError::Unknown
            }
            _ => syntax(&format!("has {} {position}", backticked(word)), help),
        }
    }

    /// Parses operands that `||` and `&&` join.
    fn any(&mut self, depth: usize) -> Result<RuleExpression<'a>, RuleParseError> {
        self.advance(0);
        let mut any = Vec::new();
        while any.is_empty() || self.take_in_line("||")? {
            let mut all = Vec::new();
            while all.is_empty() || self.take_in_line("&&")? {
                all.push(self.operand(depth)?);
            }
            any.push(RuleExpression::All(all));
        }
        Ok(RuleExpression::Any(any))
    }

    /// Parses one operand of `&&` or `||` in a Traefik rule: a negation, an expression in parentheses, or a matcher.
    /// `depth` is the nesting so far, which is limited to protect the stack.
    fn operand(&mut self, depth: usize) -> Result<RuleExpression<'a>, RuleParseError> {
        if depth > MAX_DEPTH {
            return Err(RuleParseError::Unknown);
        }
        if self.take("!") {
            return Ok(RuleExpression::Not(Box::new(self.operand(depth + 1)?)));
        }
        if self.take("(") {
            let inner = self.any(depth + 1)?;
            return if self.take_in_line(")")? {
                Ok(inner)
            } else {
                Err(self.unexpected("after a matcher", JOIN))
            };
        }
        self.parse_matcher().map(RuleExpression::Call)
    }

    /// Parses one matcher of a Traefik rule from the start of `self.rest`, such as ``Host(`a.com`, `b.com`)``.
    ///
    /// The syntax is that of a function call in Go. A comma may follow the last value, but a line break may not come
    /// between a value and the `,` or `)` after it, which `take_in_line` checks.
    fn parse_matcher(&mut self) -> Result<MatcherCall<'a>, RuleParseError> {
        let length =
            self.rest.bytes().take_while(|it| it.is_ascii_alphanumeric() || *it == b'_').count();
        let (name, after) = self.rest.split_at(length);
        if name.is_empty() || !after.trim_ascii_start().starts_with('(') {
            return Err(self.unexpected(
                "in place of a matcher",
                "write each matcher as ``Name(`value`)``, without quotes around it",
            ));
        }
        self.advance(length);
        self.take("(");

        let mut values = Vec::new();
        while !self.take(")") {
            values.push(self.value()?);
            if self.take_in_line(")")? {
                break;
            }
            if !self.take_in_line(",")? {
                return Err(self.unexpected("after a value", "end the matcher with `)`"));
            }
        }
        Ok(MatcherCall { name, values })
    }

    /// Parses a string between backticks or double quotes. Only the latter can have escapes.
    fn value(&mut self) -> Result<String, RuleParseError> {
        let mut characters = self.rest.char_indices();
        let quote = match characters.next() {
            Some((_, quote @ ('`' | '"'))) => quote,
            // Go's syntax allows a value in parentheses. This parser doesn't read it, so it gives no verdict.
            Some((_, '(')) => return Err(RuleParseError::Unknown),
            _ => {
                return Err(self.unexpected("without backticks", "put the value between backticks"));
            }
        };

        let mut value = String::new();
        while let Some((at, character)) = characters.next() {
            if character == quote {
                self.advance(at + 1);
                return Ok(value);
            }
            if quote == '"' && character == '\\' {
                value.push(unescape(characters.next().map(|(_, next)| next))?);
            } else {
                value.push(character);
            }
        }
        Err(syntax("has a value that does not end", "put the value between backticks"))
    }
}
