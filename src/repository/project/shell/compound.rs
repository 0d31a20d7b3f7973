//! The grammar of compound commands: loops, branches, functions and groups.

use std::rc::Rc;

use crate::repository::project::shell::command::Command;
use crate::repository::project::shell::parse::{DEPTH, Parser};

impl Parser<'_> {
    pub(super) fn compound(&mut self) -> Option<Command> {
        let rest = self.rest();
        let group = |body, is_subshell| Some(Command::Group { body, is_subshell });
        if rest.starts_with("((") {
            let end = rest.find("))").map_or(rest.len(), |it| it + 2);
            self.at += end;
            return group(Vec::new(), false);
        }
        if rest.starts_with('(') {
            self.at += 1;
            let body = self.list(&[]);
            self.close();
            return group(body, true);
        }
        let word = ["{", "if", "for", "while", "until", "case", "function", "select"]
            .into_iter()
            .find(|it| self.is_at_keyword(it));
        match word {
            Some("{") => {
                self.at += 1;
                let body = self.list(&["}"]);
                self.eat_keyword("}");
                group(body, false)
            }
            Some("if") => {
                self.at += 2;
                Some(self.condition())
            }
            Some(word @ ("for" | "select")) => {
                self.at += word.len();
                Some(self.each())
            }
            Some(word @ ("while" | "until")) => {
                self.at += word.len();
                let head = self.list(&["do"]);
                Some(Command::While { head, body: self.body() })
            }
            Some("case") => {
                self.at += 4;
                Some(self.case())
            }
            Some("function") => {
                self.at += 8;
                self.skip_spaces();
                let name = self.word()?;
                self.function(name.trim_end_matches("()").to_owned())
            }
            _ => {
                let end = rest.find(|it: char| !(it.is_alphanumeric() || "_-.:".contains(it)))?;
                let after = rest[end..].trim_start_matches([' ', '\t']);
                if end == 0 || !after.starts_with('(') {
                    return None;
                }
                if !after[1..].trim_start_matches([' ', '\t']).starts_with(')') {
                    return None;
                }
                let name = rest[..end].to_owned();
                self.at += end;
                self.function(name)
            }
        }
    }

    fn close(&mut self) {
        self.separators();
        if self.rest().starts_with(')') {
            self.at += 1;
        }
    }

    fn function(&mut self, name: String) -> Option<Command> {
        self.skip_spaces();
        if self.rest().starts_with('(') {
            self.at += 1;
            self.close();
        }
        self.separators();
        self.depth += 1;
        let body = if self.depth > DEPTH { None } else { self.command() };
        self.depth -= 1;
        Some(Command::Function { name, body: Rc::new(vec![body?]) })
    }

    fn condition(&mut self) -> Command {
        let (mut arms, mut otherwise) = (Vec::new(), Vec::new());
        loop {
            let head = self.list(&["then", "fi"]);
            self.eat_keyword("then");
            arms.push((head, self.list(&["elif", "else", "fi"])));
            if self.eat_keyword("elif") {
                continue;
            }
            if self.eat_keyword("else") {
                otherwise = self.list(&["fi"]);
            }
            self.eat_keyword("fi");
            return Command::If { arms, otherwise };
        }
    }

    fn body(&mut self) -> Vec<Command> {
        self.eat_keyword("do");
        let body = self.list(&["done"]);
        self.eat_keyword("done");
        body
    }

    fn each(&mut self) -> Command {
        self.skip_spaces();
        let name = self.word().unwrap_or_default();
        let mut words = vec!["\"$@\"".to_owned()];
        self.skip_spaces();
        if self.is_at_keyword("in") {
            self.at += 2;
            words.clear();
            loop {
                self.skip_spaces();
                let Some(it) = self.word() else { break };
                words.push(it);
            }
        }
        Command::For { name, words, body: self.body() }
    }

    fn case(&mut self) -> Command {
        self.skip_spaces();
        let word = self.word().unwrap_or_default();
        self.eat_keyword("in");
        let mut arms = Vec::new();
        loop {
            self.separators();
            if self.rest().is_empty() || self.eat_keyword("esac") {
                break;
            }
            let before = self.at;
            let mut patterns = Vec::new();
            loop {
                self.skip_spaces();
                if self.rest().starts_with(['(', '|']) {
                    self.at += 1;
                    continue;
                }
                let Some(it) = self.word() else { break };
                patterns.push(it);
            }
            self.skip_spaces();
            if self.rest().starts_with(')') {
                self.at += 1;
            }
            let body = self.list(&["esac"]);
            self.skip_spaces();
            if self.rest().starts_with(";;") {
                self.at += if self.rest().starts_with(";;&") { 3 } else { 2 };
            }
            arms.push((patterns, body));
            if self.at == before {
                break;
            }
        }
        Command::Case { word, arms }
    }
}
