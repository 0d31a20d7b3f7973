//! A value that its copies share until one of them is changed.
//!
//! Each stack is compared with its own copy of the swarm, which differs from the others in a few services at most.

use std::ops::{Deref, DerefMut};
use std::sync::Arc;
use std::{fmt, slice};

/// Behaves like a `T`, but cloning it takes constant time. The first change to a clone copies the value.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Shared<T>(Arc<T>);

impl<T: Clone> Shared<T> {
    /// Returns the value, which is copied if it is still shared.
    pub fn into_inner(self) -> T {
        Arc::unwrap_or_clone(self.0)
    }
}

impl<T> From<T> for Shared<T> {
    fn from(value: T) -> Self {
        Self(Arc::new(value))
    }
}

impl<T> Deref for Shared<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T: Clone> DerefMut for Shared<T> {
    fn deref_mut(&mut self) -> &mut T {
        Arc::make_mut(&mut self.0)
    }
}

impl<T: fmt::Debug> fmt::Debug for Shared<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl<T: FromIterator<Item>, Item> FromIterator<Item> for Shared<T> {
    fn from_iter<I: IntoIterator<Item = Item>>(items: I) -> Self {
        T::from_iter(items).into()
    }
}

impl<'a, T> IntoIterator for &'a Shared<Vec<T>> {
    type Item = &'a T;
    type IntoIter = slice::Iter<'a, T>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.iter()
    }
}

#[cfg(test)]
mod tests {
    use super::Shared;

    #[test]
    fn only_a_change_copies_the_value() {
        let original = Shared::from(vec![1]);
        let mut copy = original.clone();
        assert_eq!(copy.as_ptr(), original.as_ptr());
        copy.push(2);
        assert_eq!((&original[..], &copy[..]), (&[1][..], &[1, 2][..]));
    }
}
