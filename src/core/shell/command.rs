//! The syntax tree of a shell script.

use std::rc::Rc;

/// A simple or compound command.
#[derive(Clone, Debug)]
pub enum Command {
    Simple(Simple),
    /// A pipeline, such as `a | b | c`.
    Pipe(Vec<Command>),
    /// `if`, `elif` and `else`: each condition with its commands. Also `[ … ] && a`, and `a || b`,
    /// whose condition is empty.
    If {
        arms: Vec<(Vec<Command>, Vec<Command>)>,
        otherwise: Vec<Command>,
    },
    For {
        name: String,
        words: Vec<String>,
        body: Vec<Command>,
    },
    While {
        head: Vec<Command>,
        body: Vec<Command>,
    },
    Case {
        word: String,
        arms: Vec<(Vec<String>, Vec<Command>)>,
    },
    Function {
        name: String,
        body: Rc<Vec<Command>>,
    },
    Group {
        body: Vec<Command>,
        is_subshell: bool,
    },
    /// A compound command whose input or output is a file.
    Redirected(Box<Command>, Vec<Redirect>),
}

#[derive(Clone, Debug, Default)]
pub struct Simple {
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

/// Fills in the text of every here-document, which the parser reads only after the command.
pub(super) fn fill(command: &mut Command, here: &[(usize, String)]) {
    let fill_all = |commands: &mut Vec<Command>| commands.iter_mut().for_each(|it| fill(it, here));

    match command {
        Command::Simple(simple) => fill_redirects(&mut simple.redirects, here),
        Command::Pipe(stages) => fill_all(stages),
        Command::If { arms, otherwise } => {
            for (head, body) in arms {
                fill_all(head);
                fill_all(body);
            }
            fill_all(otherwise);
        }
        Command::For { body, .. } | Command::Group { body, .. } => fill_all(body),
        Command::While { head, body } => {
            fill_all(head);
            fill_all(body);
        }
        Command::Case { arms, .. } => arms.iter_mut().for_each(|(_, body)| fill_all(body)),
        Command::Function { body, .. } => {
            if let Some(body) = Rc::get_mut(body) {
                fill_all(body);
            }
        }
        Command::Redirected(inner, redirects) => {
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
