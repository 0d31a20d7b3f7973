//! The syntax tree of a shell script.

use std::rc::Rc;

/// A simple or compound command.
#[derive(Clone, Debug)]
pub enum ShellCommand {
    Simple(SimpleCommand),
    /// A pipeline, such as `a | b | c`.
    Pipe(Vec<ShellCommand>),
    /// `if`, `elif` and `else`: each condition with its commands. Also `[ … ] && a`, and `a || b`,
    /// whose condition is empty.
    If {
        arms: Vec<(Vec<ShellCommand>, Vec<ShellCommand>)>,
        otherwise: Vec<ShellCommand>,
    },
    For {
        name: String,
        words: Vec<String>,
        body: Vec<ShellCommand>,
    },
    While {
        head: Vec<ShellCommand>,
        body: Vec<ShellCommand>,
    },
    Case {
        word: String,
        arms: Vec<(Vec<String>, Vec<ShellCommand>)>,
    },
    Function {
        name: String,
        body: Rc<Vec<ShellCommand>>,
    },
    Group {
        body: Vec<ShellCommand>,
        is_subshell: bool,
    },
    /// A compound command whose input or output is a file.
    Redirected(Box<ShellCommand>, Vec<Redirect>),
}

#[derive(Clone, Debug, Default)]
pub struct SimpleCommand {
    pub at: usize,
    /// The unexpanded words, starting with any assignments.
    pub words: Vec<String>,
    pub redirects: Vec<Redirect>,
}

#[derive(Clone, Debug)]
pub enum Redirect {
    From(String),
    To(String),
    Append(String),
    /// A redirection that does not affect the analysis, such as `2>&1`.
    Other,
    /// The lines of a here-document, or a here-string.
    Here {
        at: usize,
        text: String,
    },
}

/// Fills in the text of every here-document in `command`, and in the commands nested in it.
///
/// In `cat <<EOF`, the text starts only on the next line, so the parser first stores an index in the redirection.
/// `here` has the offset and the text for each index.
pub(super) fn fill(command: &mut ShellCommand, here: &[(usize, String)]) {
    let fill_all =
        |commands: &mut Vec<ShellCommand>| commands.iter_mut().for_each(|it| fill(it, here));

    match command {
        ShellCommand::Simple(simple) => fill_redirects(&mut simple.redirects, here),
        ShellCommand::Pipe(stages) => fill_all(stages),
        ShellCommand::If { arms, otherwise } => {
            for (head, body) in arms {
                fill_all(head);
                fill_all(body);
            }
            fill_all(otherwise);
        }
        ShellCommand::For { body, .. } | ShellCommand::Group { body, .. } => fill_all(body),
        ShellCommand::While { head, body } => {
            fill_all(head);
            fill_all(body);
        }
        ShellCommand::Case { arms, .. } => arms.iter_mut().for_each(|(_, body)| fill_all(body)),
        ShellCommand::Function { body, .. } => {
            // The tree has just been parsed, so nothing shares the body yet.
            if let Some(body) = Rc::get_mut(body) {
                fill_all(body);
            }
        }
        ShellCommand::Redirected(inner, redirects) => {
            fill_redirects(redirects, here);
            fill(inner, here);
        }
    }
}

/// Gives each here-document its offset and its text. Until then, its `at` is an index into `here`.
fn fill_redirects(redirects: &mut [Redirect], here: &[(usize, String)]) {
    for redirect in redirects {
        if let Redirect::Here { at, text } = redirect
            && let Some(found) = here.get(*at)
        {
            (*at, *text) = found.clone();
        }
    }
}
