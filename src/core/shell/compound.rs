//! The grammar of compound commands: loops, branches, functions and groups.

use std::rc::Rc;

use crate::shell::command::ShellCommand;
use crate::shell::parse::{DEPTH, ShellParser};
use crate::shell::quote;

impl ShellParser<'_> {
    /// Returns the reserved word that starts a compound command, if it comes next.
    pub(super) fn opening_keyword(&self) -> Option<&'static str> {
        ["{", "if", "for", "while", "until", "case", "function", "select"]
            .into_iter()
            .find(|it| self.is_at_keyword(it))
    }

    /// Parses a compound command or the definition of a function, if one comes next.
    ///
    /// A compound command is one such as `if`, `for`, `{ … }` or a subshell in parentheses. `self.at` is the
    /// parser's byte offset. A missing closing word is recorded as an error at `start`, and parsing goes on.
    pub(super) fn compound(&mut self) -> Option<ShellCommand> {
        let start = self.at;
        let rest = self.rest();

        // Arithmetic runs no command.
        if rest.starts_with("((") {
            self.at += 1 + quote::bracket(&rest[1..]);
            return Some(ShellCommand::Group { body: Vec::new(), is_subshell: false });
        }
        if rest.starts_with('(') {
            self.at += 1;
            let body = self.block(&[]);
            self.close(start);
            return Some(ShellCommand::Group { body, is_subshell: true });
        }

        let Some(keyword) = self.opening_keyword() else {
            let name = function_name(rest)?.to_owned();
            self.at += name.len();
            return self.function(name);
        };

        self.at += keyword.len();
        match keyword {
            "{" => {
                let body = self.block(&["}"]);
                self.expect("}", start);
                Some(ShellCommand::Group { body, is_subshell: false })
            }
            "if" => Some(self.if_command(start)),
            "for" | "select" => Some(self.for_loop(start)),
            "while" | "until" => {
                let head = self.block(&["do"]);
                Some(ShellCommand::While { head, body: self.body(start) })
            }
            "case" => Some(self.case(start)),
            // Only `function` is left.
            _ => {
                self.skip_spaces();
                let name = self.word()?;
                self.function(name.trim_end_matches("()").to_owned())
            }
        }
    }

    /// Parses a list that needs at least one command.
    fn block(&mut self, ends: &[&str]) -> Vec<ShellCommand> {
        let commands = self.list(ends);
        if commands.is_empty() {
            self.refuse(self.at);
        }
        commands
    }

    /// Consumes a reserved word that the command at the offset `start` needs.
    fn expect(&mut self, keyword: &str, start: usize) {
        if !self.eat_keyword(keyword) {
            self.refuse(start);
        }
    }

    /// Consumes the `)` for what begins at the offset `start`.
    fn close(&mut self, start: usize) {
        self.skip_spaces();
        if self.rest().starts_with(')') {
            self.at += 1;
        } else {
            self.refuse(start);
        }
    }

    fn function(&mut self, name: String) -> Option<ShellCommand> {
        self.skip_spaces();
        if self.rest().strip_prefix('(').is_some_and(|it| it.trim_start().starts_with(')')) {
            self.at += 1;
            self.close(self.at);
        }

        self.separators();
        self.depth += 1;
        let body = if self.depth > DEPTH { None } else { self.command() };
        self.depth -= 1;
        Some(ShellCommand::Function { name, body: Rc::new(vec![body?]) })
    }

    /// Parses `…; then …; elif …; else …; fi` after the keyword `if`, which is at the offset `start`.
    ///
    /// Each arm has the commands of a condition, and those that it guards. A missing keyword is recorded as a syntax
    /// error at `start`, and parsing goes on.
    fn if_command(&mut self, start: usize) -> ShellCommand {
        let mut arms = Vec::new();
        let mut otherwise = Vec::new();
        loop {
            // Stopping at `fi` keeps a missing `then` from swallowing the rest of the script.
            let head = self.block(&["then", "fi"]);
            self.expect("then", start);
            arms.push((head, self.block(&["elif", "else", "fi"])));

            if self.eat_keyword("elif") {
                continue;
            }
            if self.eat_keyword("else") {
                otherwise = self.block(&["fi"]);
            }
            self.expect("fi", start);
            return ShellCommand::If { arms, otherwise };
        }
    }

    fn body(&mut self, start: usize) -> Vec<ShellCommand> {
        if self.eat_keyword("{") {
            let body = self.block(&["}"]);
            self.expect("}", start);
            return body;
        }

        self.expect("do", start);
        let body = self.block(&["done"]);
        self.expect("done", start);
        body
    }

    /// Parses `NAME in WORDS; do …; done` after the keyword `for` or `select`, which is at the offset `start`.
    fn for_loop(&mut self, start: usize) -> ShellCommand {
        self.skip_spaces();
        // `for ((i = 0; i < 3; i++))` has a condition instead of words, like a `while` loop.
        if self.rest().starts_with("((") {
            let head = self.compound().into_iter().collect();
            return ShellCommand::While { head, body: self.body(start) };
        }

        let name = self.word().unwrap_or_default();
        // Without `in`, the shell loops over the arguments of the script or function.
        let mut words = vec!["\"$@\"".to_owned()];
        if self.eat_keyword("in") {
            words.clear();
            loop {
                self.skip_spaces();
                let Some(it) = self.word() else { break };
                words.push(it);
            }
        }
        ShellCommand::For { name, words, body: self.body(start) }
    }

    /// Parses `WORD in PATTERN) …;; esac` after the keyword `case`, which is at the offset `start`.
    ///
    /// Each arm has its patterns and its commands. `refuse` only records a syntax error, so a broken `case` still
    /// yields the arms that could be read.
    fn case(&mut self, start: usize) -> ShellCommand {
        self.skip_spaces();
        let word = self.word().unwrap_or_default();
        self.expect("in", start);

        let mut arms = Vec::new();
        loop {
            self.separators();
            if self.rest().is_empty() || self.is_at_keyword("esac") {
                self.expect("esac", start);
                break;
            }

            let before = self.at;
            let patterns = self.patterns();
            if patterns.is_empty() {
                self.refuse(before);
            }
            // Consume the `)` after the patterns.
            self.close(before);

            let body = self.list(&["esac"]);
            self.skip_spaces();
            // Consume `;;`, `;&` or `;;&`. The last arm needs none.
            self.at += self.end_of_arm().map_or(0, str::len);
            arms.push((patterns, body));

            // Invalid input must not cause an endless loop.
            if self.at == before {
                break;
            }
        }
        ShellCommand::Case { word, arms }
    }

    /// Parses the patterns of one arm of a `case`, up to its `)`.
    fn patterns(&mut self) -> Vec<String> {
        let mut patterns = Vec::new();
        loop {
            self.skip_spaces();
            if self.rest().starts_with(['(', '|']) {
                self.at += 1;
                continue;
            }
            let Some(pattern) = self.word() else { return patterns };
            patterns.push(pattern);
        }
    }
}

/// Returns the name in a text that starts with `name()`.
fn function_name(text: &str) -> Option<&str> {
    let end = text.find(|it: char| !(it.is_alphanumeric() || "_-.:/+@".contains(it)))?;
    let inside = text[end..].trim_start_matches([' ', '\t']).strip_prefix('(')?;
    let is_definition = end > 0 && inside.trim_start_matches([' ', '\t']).starts_with(')');
    is_definition.then(|| &text[..end])
}
