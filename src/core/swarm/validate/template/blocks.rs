//! Arranges the actions of a template into a tree, with a stack of the blocks that wait for their
//! `{{end}}`.

use super::expression;
use super::node::{ControlKeyword, Node, Pipeline};
use super::scope::{Scope, check_depth};
use super::stop::Stop;
use crate::stack::refused::TemplateFault;
use crate::value::template::action::actions;
use crate::value::template::word::{Class, Word};

/// Returns the nodes of a template, or `None` if it is too complex to be checked. Fails with the
/// first error that Docker reports.
pub(super) fn read(template: &str) -> Result<Option<Vec<Node>>, TemplateFault> {
    let mut tree = Tree { nodes: Vec::new(), open: Vec::new(), scope: Scope::new(), action: 0 };
    match tree.fill(template) {
        Ok(()) => Ok(Some(tree.nodes)),
        Err(stop) => stop.fault(template, tree.action).map_or(Ok(None), Err),
    }
}

struct Tree<'a> {
    /// The nodes of the innermost open branch.
    nodes: Vec<Node>,
    open: Vec<Block>,
    scope: Scope<'a>,
    /// The byte offset of the latest action that is not a comment.
    action: usize,
}

/// A block that waits for its `{{end}}`.
struct Block {
    kind: BlockKind,
    /// The nodes before the block, in the branch that contains it.
    siblings: Vec<Node>,
}

enum BlockKind {
    Control(Control),
    /// `define` or `block`, with Docker's name for the construct. Its content is only checked.
    Definition(&'static str),
}

/// An open `if`, `with` or `range`.
struct Control {
    word: ControlKeyword,
    pipeline: Pipeline,
    /// The first branch, once `{{else}}` has ended it.
    then: Option<Vec<Node>>,
    /// Whether it was opened by `else if` or `else with`, and so shares its parent's `{{end}}`.
    is_chained: bool,
    /// The size of the scope before the block.
    outer_variables: usize,
}

impl<'a> Tree<'a> {
    fn fill(&mut self, template: &'a str) -> Result<(), Stop> {
        let mut end = 0;
        for action in actions(template) {
            self.text(action.before);
            end = action.range.end;
            if !action.is_comment() {
                self.action = action.range.start;
            }
            self.add(&action.words)?;
        }
        self.text(&template[end..]);
        if self.open.is_empty() {
            return Ok(());
        }
        Err(Stop::Syntax { at: template.len(), message: "unexpected EOF".to_owned() })
    }

    fn text(&mut self, text: &str) {
        if !text.is_empty() {
            self.nodes.push(Node::Text(text.to_owned()));
        }
    }

    /// Adds the action that consists of `words`.
    fn add(&mut self, words: &[Word<'a>]) -> Result<(), Stop> {
        let keyword = match words {
            [] => return Ok(()),
            [first, _, ..] if first.class == Class::Keyword => first.text,
            _ => "",
        };
        match keyword {
            "if" | "with" | "range" => self.open_control(words, false),
            "else" => self.add_else(words),
            "end" => self.close(&words[1]),
            "break" | "continue" => self.add_jump(keyword, &words[1]),
            "template" => self.add_call(&words[1..]),
            "block" => self.open_block(&words[1..]),
            "define" => self.open_define(&words[1..]),
            _ => {
                let pipeline = self.pipeline(words, "command")?;
                self.nodes.push(Node::Action(pipeline));
                Ok(())
            }
        }
    }

    fn pipeline(&mut self, words: &[Word<'a>], context: &'a str) -> Result<Pipeline, Stop> {
        expression::read(words, context, &mut self.scope, self.open.len())
    }

    fn push(&mut self, kind: BlockKind) -> Result<(), Stop> {
        check_depth(self.open.len())?;
        self.open.push(Block { kind, siblings: std::mem::take(&mut self.nodes) });
        Ok(())
    }

    /// Opens the `if`, `with` or `range` that `words` start with.
    fn open_control(&mut self, words: &[Word<'a>], is_chained: bool) -> Result<(), Stop> {
        let word = match words[0].text {
            "if" => ControlKeyword::If,
            "with" => ControlKeyword::With,
            _ => ControlKeyword::Range,
        };
        let outer_variables = self.scope.size();
        let pipeline = self.pipeline(&words[1..], words[0].text)?;
        let control = Control { word, pipeline, then: None, is_chained, outer_variables };
        self.push(BlockKind::Control(control))
    }

    /// Adds `{{else}}`, `{{else if …}}` or `{{else with …}}`.
    fn add_else(&mut self, words: &[Word<'a>]) -> Result<(), Stop> {
        let next = &words[1];
        let chained = match (next.class, next.text) {
            (Class::Keyword, "if") => Some(ControlKeyword::If),
            (Class::Keyword, "with") => Some(ControlKeyword::With),
            _ => expect_end(next, "else").map(|()| None)?,
        };
        let refuse = |message: &str| {
            Err(Stop::syntax(if chained.is_some() { &words[0] } else { next }, message))
        };
        let control = match self.open.last_mut().map(|it| &mut it.kind) {
            Some(BlockKind::Control(control)) if control.then.is_none() => control,
            Some(BlockKind::Control(_)) => return refuse("expected end; found {{else}}"),
            Some(BlockKind::Definition(context)) => {
                return refuse(&format!("unexpected {{{{else}}}} in {context}"));
            }
            None => return refuse("unexpected {{else}}"),
        };
        control.then = Some(std::mem::take(&mut self.nodes));
        match chained {
            None => Ok(()),
            Some(word) if word == control.word => self.open_control(&words[1..], true),
            Some(_) => Err(Stop::unexpected(next, "input")),
        }
    }

    /// Closes the innermost block, and those that share its `{{end}}`. `next` follows the keyword.
    fn close(&mut self, next: &Word) -> Result<(), Stop> {
        expect_end(next, "end")?;
        loop {
            let block = self.open.pop().ok_or_else(|| Stop::syntax(next, "unexpected {{end}}"))?;
            let last = std::mem::replace(&mut self.nodes, block.siblings);
            let BlockKind::Control(control) = block.kind else {
                self.nodes.push(Node::Other);
                return Ok(());
            };
            let Control { word, pipeline, then, is_chained, outer_variables } = control;
            let (then, other) = match then {
                Some(then) => (then, last),
                None => (last, Vec::new()),
            };
            self.nodes.push(Node::Control { word, pipeline, then, other });
            self.scope.keep(outer_variables);
            if !is_chained {
                return Ok(());
            }
        }
    }

    /// Adds `{{break}}` or `{{continue}}`, which need the first branch of a `range` around them.
    fn add_jump(&mut self, keyword: &str, next: &Word) -> Result<(), Stop> {
        let action = format!("{{{{{keyword}}}}}");
        expect_end(next, &action)?;
        let is_loop = |it: &Block| {
            matches!(
                it.kind,
                BlockKind::Control(Control { word: ControlKeyword::Range, then: None, .. })
            )
        };
        if !self.open.iter().any(is_loop) {
            return Err(Stop::syntax(next, action + " outside {{range}}"));
        }
        self.nodes.push(Node::Other);
        Ok(())
    }

    /// Adds `{{template NAME}}` or `{{template NAME PIPELINE}}`. `words` follow the keyword.
    fn add_call(&mut self, words: &[Word<'a>]) -> Result<(), Stop> {
        let context = "template clause";
        let argument = after_name(words, context)?;
        if argument[0].class != Class::End {
            self.pipeline(argument, context)?;
        }
        self.nodes.push(Node::Other);
        Ok(())
    }

    /// Opens `{{block NAME PIPELINE}}`. `words` follow the keyword.
    fn open_block(&mut self, words: &[Word<'a>]) -> Result<(), Stop> {
        let context = "block clause";
        self.pipeline(after_name(words, context)?, context)?;
        self.push(BlockKind::Definition(context))
    }

    /// Opens `{{define NAME}}`. `words` follow the keyword.
    fn open_define(&mut self, words: &[Word]) -> Result<(), Stop> {
        let context = "define clause";
        expect_end(&after_name(words, context)?[0], context)?;
        self.push(BlockKind::Definition(context))
    }
}

fn expect_end(word: &Word, context: &str) -> Result<(), Stop> {
    if word.class == Class::End { Ok(()) } else { Err(Stop::unexpected(word, context)) }
}

/// Returns the words after the quoted name of a template. There is at least one, because an action
/// does not end with a valid literal.
fn after_name<'w, 'a>(words: &'w [Word<'a>], context: &str) -> Result<&'w [Word<'a>], Stop> {
    match words[0].class {
        Class::Text => Ok(&words[1..]),
        _ => Err(Stop::unexpected(&words[0], context)),
    }
}
