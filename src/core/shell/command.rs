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
    let all = |commands: &mut Vec<Command>| commands.iter_mut().for_each(|it| fill(it, here));
    let lines = |redirects: &mut Vec<Redirect>| {
        for it in redirects {
            if let Redirect::Here { at, text } = it
                && let Some(found) = here.get(*at)
            {
                (*at, *text) = found.clone();
            }
        }
    };

    match command {
        Command::Simple(it) => lines(&mut it.redirects),
        Command::Pipe(stages) => all(stages),
        Command::If { arms, otherwise } => {
            for (head, body) in arms {
                all(head);
                all(body);
            }
            all(otherwise);
        }
        Command::For { body, .. } | Command::Group { body, .. } => all(body),
        Command::While { head, body } => {
            all(head);
            all(body);
        }
        Command::Case { arms, .. } => arms.iter_mut().for_each(|(_, body)| all(body)),
        Command::Function { body, .. } => {
            if let Some(body) = Rc::get_mut(body) {
                all(body);
            }
        }
        Command::Redirected(inner, redirects) => {
            lines(redirects);
            fill(inner, here);
        }
    }
}
