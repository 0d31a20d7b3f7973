//! Follows the actions of a template for the sample task, with a stack of the blocks that wait for
//! their `{{end}}`.

use super::outcome::{ActionLocation, ExpressionError, ExpressionResult};
use super::scope::{TemplateBranch, TemplateScope};
use super::stop::TemplateStop;
use super::value::TemplateValue;
use super::{expression, literal};
use crate::stack::refused::{TemplateFault, TemplateMisuse};
use crate::value::quote::go_quote;
use crate::value::template::action::actions;
use crate::value::template::word::{TemplateWord, TemplateWordKind};

/// Returns the expanded template, or `None` if that is unknown. Fails with the first error that
/// Docker reports.
pub(super) fn expand(template: &str) -> Result<Option<String>, TemplateFault> {
    let mut reader = Reader {
        template,
        open: Vec::new(),
        scope: TemplateScope::new(template),
        action: 0,
        result: Ok(Some(String::new())),
        is_over: false,
    };
    reader.read().map_err(|stop| stop.fault(template, reader.action))?;
    reader.result
}

struct Reader<'a> {
    template: &'a str,
    open: Vec<Block<'a>>,
    scope: TemplateScope<'a>,
    /// The byte offset of the latest action that is not a comment.
    action: usize,
    /// The result so far, unless a syntax error follows.
    result: Result<Option<String>, TemplateFault>,
    /// Whether the result is final, so that the rest is only checked for syntax errors.
    is_over: bool,
}

/// A block that waits for its `{{end}}`.
enum Block<'a> {
    Control(Control<'a>),
    /// `define` or `block`, with Docker's name for the construct. Its content is only checked.
    Definition(&'static str),
}

/// An open `if`, `with` or `range`.
struct Control<'a> {
    keyword: &'a str,
    /// The branch that contains the block.
    outer: TemplateBranch,
    /// The branch after `{{else}}`, until it starts.
    other: Option<TemplateBranch>,
    /// Whether it was opened by `else if` or `else with`, and so shares its parent's `{{end}}`.
    is_chained: bool,
    /// The number of names in the scope before the block.
    outer_names: usize,
    /// The number of values in the scope before the block.
    outer_values: usize,
}

impl<'a> Reader<'a> {
    /// Reads a whole Go template, and evaluates it for a sample task. An *action* is a part between `{{` and `}}`, and
    /// the text around the actions is copied to the output. Fails at the first syntax error.
    fn read(&mut self) -> Result<(), TemplateStop> {
        let mut end = 0;
        for action in actions(self.template) {
            self.write(Some(action.before));
            end = action.range.end;
            // Some errors name the line on which the latest action started, and a comment doesn't count as one.
            if !action.is_comment() {
                self.action = action.range.start;
            }
            self.add(&action.words)?;
        }

        self.write(Some(&self.template[end..]));
        // Each block, such as `{{if}}`, must have had its `{{end}}`.
        if self.open.is_empty() {
            return Ok(());
        }
        Err(TemplateStop::Syntax { at: self.template.len(), message: "unexpected EOF".to_owned() })
    }

    fn is_reached(&self) -> bool {
        !self.is_over && self.scope.is_reached()
    }

    /// Appends to the result. `None` is text that is unknown.
    fn write(&mut self, text: Option<&str>) {
        if self.is_reached()
            && let Ok(Some(result)) = &mut self.result
        {
            match text.and_then(|it| self.scope.join(&[it], "")) {
                Some(text) => result.push_str(&text),
                None => self.result = Ok(None),
            }
        }
    }

    /// Makes `result` final, if the sample task gets here.
    fn settle(&mut self, result: Result<Option<String>, TemplateFault>) {
        if self.is_reached() {
            self.result = result;
            self.is_over = true;
        }
    }

    /// Processes one action of a Go template, which is the part between `{{` and `}}`. `words` include the closing
    /// `}}`.
    ///
    /// The template is evaluated for a sample task while it is read. A keyword such as `if` or `end` opens or
    /// closes a block, and any other action appends its value to the output. `is_reached` says whether the sample
    /// certainly gets here, and `settle(Ok(None))` makes the output unknown. Returns an error for invalid syntax.
    fn add(&mut self, words: &[TemplateWord<'a>]) -> Result<(), TemplateStop> {
        let keyword = match words {
            [] => return Ok(()),
            [first, _, ..] if first.class == TemplateWordKind::Keyword => first.text,
            _ => "",
        };

        // Calling an undefined template fails only when it runs, so a call that may be skipped is accepted.
        if keyword == "template" && self.is_reached() {
            self.check_defined(words);
        }
        if matches!(keyword, "template" | "block" | "define") {
            // Named templates are not modeled.
            self.settle(Ok(None));
        }

        match keyword {
            "if" | "with" | "range" => self.open_control(words, false),
            "else" => self.add_else(words),
            "end" => self.close(&words[1]),
            "break" | "continue" => self.check_jump(keyword, &words[1]),
            "template" => self.add_call(&words[1..]),
            "block" => self.open_block(&words[1..]),
            "define" => self.open_define(&words[1..]),
            _ => {
                let value = self.pipeline(words, "command")?;
                // An assignment such as `{{$a := 1}}` prints nothing.
                if words[1].class != TemplateWordKind::Assignment {
                    self.write(value.print());
                }
                Ok(())
            }
        }
    }

    /// Reads a pipeline of a Go template, such as `.Node.ID | printf "%s"`, and returns its value for the sample task.
    /// `context` names the construct that has it, such as `if`.
    ///
    /// Only a syntax error is returned. If the sample task is certain to get here, an error during evaluation becomes
    /// the result of the whole template instead, unless a syntax error follows.
    fn pipeline(
        &mut self,
        words: &[TemplateWord<'a>],
        context: &'a str,
    ) -> Result<TemplateValue, TemplateStop> {
        let mut outcome = expression::read(words, context, &mut self.scope)?;
        // In a branch that may not run, or once the result is final, only the syntax counts.
        if !self.is_reached() {
            return Ok(TemplateValue::Unknown);
        }

        // `range` also fails for a value that it can't iterate over, such as a string.
        if context == "range" {
            outcome.value = outcome.value.and_then(TemplateValue::iterable);
        }
        match outcome.report(self.template) {
            Ok(value) => Ok(value),
            Err(fault) => {
                self.settle(Err(fault));
                Ok(TemplateValue::Unknown)
            }
        }
    }

    /// Opens the `if`, `with` or `range` that `words` start with.
    ///
    /// Both branches are read, because a syntax error counts even where nothing runs. `is_chained` is set for
    /// the `if` in `{{else if …}}`, which shares its `{{end}}` with the block before it.
    fn open_control(
        &mut self,
        words: &[TemplateWord<'a>],
        is_chained: bool,
    ) -> Result<(), TemplateStop> {
        let keyword = words[0].text;
        // Remember the scope, because the variables that a block declares end with it.
        let outer = self.scope.branch.clone();
        let outer_names = self.scope.names.size();
        let outer_values = self.scope.values.size();
        let value = self.pipeline(&words[1..], keyword)?;

        // The value of `.` in the first branch and in the `else`. It is `None` unless the branch is certain to run.
        let (then_dot, else_dot) = match (keyword, value.truth()) {
            (_, Some(false)) => (None, outer.dot.clone()),
            ("if", Some(true)) => (outer.dot.clone(), None),
            ("with", Some(true)) => (Some(value), None),
            _ => {
                // The output of a loop or of an unknown condition is not modeled.
                self.settle(Ok(None));
                (None, None)
            }
        };

        self.scope.branch =
            TemplateBranch { dot: then_dot, is_in_loop: outer.is_in_loop || keyword == "range" };
        let other = Some(TemplateBranch { dot: else_dot, ..outer });
        self.open.push(Block::Control(Control {
            keyword,
            outer,
            other,
            is_chained,
            outer_names,
            outer_values,
        }));
        Ok(())
    }

    /// Processes `{{else}}`, `{{else if …}}` or `{{else with …}}` in a Go template, by switching to the other
    /// branch of the innermost open block.
    ///
    /// `words` start with `else`, and include the closing `}}`. The errors have Go's exact wording, because Docker
    /// prints them.
    fn add_else(&mut self, words: &[TemplateWord<'a>]) -> Result<(), TemplateStop> {
        let next = &words[1];
        let is_chained =
            next.class == TemplateWordKind::Keyword && matches!(next.text, "if" | "with");
        if !is_chained {
            expect_end(next, "else")?;
        }

        // Errors are located at the closing `}}`, or at the `else` itself if another keyword follows it.
        let refuse = |message: &str| {
            TemplateStop::syntax(if is_chained { &words[0] } else { next }, message)
        };
        let control = match self.open.last_mut() {
            Some(Block::Control(control)) => control,
            Some(Block::Definition(context)) => {
                return Err(refuse(&format!("unexpected {{{{else}}}} in {context}")));
            }
            None => return Err(refuse("unexpected {{else}}")),
        };

        // A block has only one other branch, so a second `{{else}}` finds none.
        self.scope.branch =
            control.other.take().ok_or_else(|| refuse("expected end; found {{else}}"))?;
        if !is_chained {
            Ok(())
        } else if next.text == control.keyword {
            // Go allows `else if` only after `if`, and `else with` only after `with`.
            self.open_control(&words[1..], true)
        } else {
            Err(TemplateStop::unexpected(next, "input"))
        }
    }

    /// Closes the innermost block, and those that share its `{{end}}`. `next` follows the keyword.
    fn close(&mut self, next: &TemplateWord) -> Result<(), TemplateStop> {
        expect_end(next, "end")?;
        loop {
            let block =
                self.open.pop().ok_or_else(|| TemplateStop::syntax(next, "unexpected {{end}}"))?;
            let Block::Control(control) = block else { return Ok(()) };
            self.scope.branch = control.outer;
            self.scope.names.keep(control.outer_names);
            self.scope.values.keep(control.outer_values);
            if !control.is_chained {
                return Ok(());
            }
        }
    }

    /// Checks `{{break}}` or `{{continue}}`, which need the first branch of a `range` around them.
    fn check_jump(&self, keyword: &str, next: &TemplateWord) -> Result<(), TemplateStop> {
        let action = format!("{{{{{keyword}}}}}");
        expect_end(next, &action)?;
        if !self.scope.branch.is_in_loop {
            return Err(TemplateStop::syntax(next, action + " outside {{range}}"));
        }
        Ok(())
    }

    /// Checks a call such as `{{template "name"}}` in a Go template. If no `define` or `block` has that name, Docker's
    /// error becomes the result. `words` are the keyword, the name, any argument, and the closing `}}`.
    fn check_defined(&mut self, words: &[TemplateWord<'a>]) {
        let name_in = |word: &TemplateWord| {
            if word.class == TemplateWordKind::Text { literal::unquote(word.text) } else { None }
        };
        // Docker calls the whole template `expansion`, so that name is always defined.
        let Some(name) = name_in(&words[1]).filter(|it| it != "expansion") else { return };
        let defines = |words: &[TemplateWord]| {
            matches!(words, [keyword, own, ..]
                if matches!(keyword.text, "block" | "define") && name_in(own).as_ref() == Some(&name))
        };
        if actions(self.template).any(|it| defines(&it.words)) {
            return;
        }

        let message = format!("template {} not defined", go_quote(&name));
        let value = Err(ExpressionError::Misuse(TemplateMisuse::UndefinedTemplate, message));
        // The error points at the name. The `}}` is left out of the words, because `report` adds the braces.
        let place = ActionLocation { at: words[1].at, words: &words[..words.len() - 1] };
        self.settle(ExpressionResult { value, place }.report(self.template).map(|_| None));
    }

    /// Adds `{{template NAME}}` or `{{template NAME PIPELINE}}`. `words` follow the keyword.
    fn add_call(&mut self, words: &[TemplateWord<'a>]) -> Result<(), TemplateStop> {
        let context = "template clause";
        let argument = after_name(words, context)?;
        if argument[0].class != TemplateWordKind::End {
            self.pipeline(argument, context)?;
        }
        Ok(())
    }

    /// Opens `{{block NAME PIPELINE}}`. `words` follow the keyword.
    fn open_block(&mut self, words: &[TemplateWord<'a>]) -> Result<(), TemplateStop> {
        let context = "block clause";
        self.pipeline(after_name(words, context)?, context)?;
        self.open.push(Block::Definition(context));
        Ok(())
    }

    /// Opens `{{define NAME}}`. `words` follow the keyword.
    fn open_define(&mut self, words: &[TemplateWord]) -> Result<(), TemplateStop> {
        let context = "define clause";
        expect_end(&after_name(words, context)?[0], context)?;
        self.open.push(Block::Definition(context));
        Ok(())
    }
}

fn expect_end(word: &TemplateWord, context: &str) -> Result<(), TemplateStop> {
    if word.class == TemplateWordKind::End {
        Ok(())
    } else {
        Err(TemplateStop::unexpected(word, context))
    }
}

/// Returns the words after the quoted name of a template. There is at least one, because an action
/// does not end with a valid literal.
fn after_name<'w, 'a>(
    words: &'w [TemplateWord<'a>],
    context: &str,
) -> Result<&'w [TemplateWord<'a>], TemplateStop> {
    match words[0].class {
        TemplateWordKind::Text => Ok(&words[1..]),
        _ => Err(TemplateStop::unexpected(&words[0], context)),
    }
}
