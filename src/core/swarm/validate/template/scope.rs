//! What an action can use: the variables, the value of `.`, and memory for the text that it builds.

use std::rc::Rc;

use rustc_hash::FxHashMap;

use super::value::TemplateValue;

/// The bytes of text that a template can build beyond its own length. Further text is unknown.
const SPARE_BYTES: usize = 1 << 20;

/// The state at one point of a template.
pub(super) struct TemplateScope<'a> {
    /// The variables that may be named. They include those of a branch that is not taken.
    pub(super) names: Variables<'a, ()>,
    /// The variables that have a value for the sample task.
    pub(super) values: Variables<'a, TemplateValue>,
    pub(super) branch: TemplateBranch,
    spare_bytes: usize,
}

/// The part of a template between two keywords, such as `if` and `else`.
#[derive(Clone)]
pub(super) struct TemplateBranch {
    /// The value of `.`, or `None` unless it is certain that the sample task gets here.
    pub(super) dot: Option<TemplateValue>,
    pub(super) is_in_loop: bool,
}

impl<'a> TemplateScope<'a> {
    /// Returns the scope at the start of `template`, which has only `$`.
    pub(super) fn new(template: &str) -> Self {
        let mut scope = Self {
            names: Variables::new(),
            values: Variables::new(),
            branch: TemplateBranch { dot: Some(TemplateValue::Context), is_in_loop: false },
            spare_bytes: template.len() + SPARE_BYTES,
        };
        scope.names.declare("$", ());
        scope.values.declare("$", TemplateValue::Context);
        scope
    }

    /// Whether it is certain that the sample task gets here.
    pub(super) fn is_reached(&self) -> bool {
        self.branch.dot.is_some()
    }

    /// Stores a value, as `=` does if `assigns` is set, and else as `:=`.
    pub(super) fn store(&mut self, name: &'a str, value: TemplateValue, assigns: bool) {
        if !self.is_reached() {
            return;
        }
        match self.values.innermost(name) {
            Some(old) if assigns => *old = value,
            _ => self.values.declare(name, value),
        }
    }

    /// Joins `parts`. Returns `None` once the template has built too much text.
    pub(super) fn join(&mut self, parts: &[&str], separator: &str) -> Option<Rc<str>> {
        let lengths = parts.iter().map(|it| it.len() + separator.len());
        let length = lengths.fold(0, usize::saturating_add);
        self.spare_bytes = self.spare_bytes.checked_sub(length)?;
        Some(parts.join(separator).into())
    }
}

/// Variables of which a later one hides an earlier one with the same name.
pub(super) struct Variables<'a, T> {
    by_name: FxHashMap<&'a str, Vec<T>>,
    /// The names in the order of their declarations.
    order: Vec<&'a str>,
}

impl<'a, T> Variables<'a, T> {
    fn new() -> Self {
        Self { by_name: FxHashMap::default(), order: Vec::new() }
    }

    pub(super) fn get(&self, name: &str) -> Option<&T> {
        self.by_name.get(name)?.last()
    }

    fn innermost(&mut self, name: &str) -> Option<&mut T> {
        self.by_name.get_mut(name)?.last_mut()
    }

    pub(super) fn declare(&mut self, name: &'a str, value: T) {
        self.by_name.entry(name).or_default().push(value);
        self.order.push(name);
    }

    /// Returns the number of variables, for [`Self::keep`].
    pub(super) fn size(&self) -> usize {
        self.order.len()
    }

    /// Forgets all but the first `size` variables.
    pub(super) fn keep(&mut self, size: usize) {
        for name in self.order.drain(size..) {
            self.by_name.get_mut(name).and_then(Vec::pop);
        }
    }
}
