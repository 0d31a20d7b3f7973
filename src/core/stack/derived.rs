//! A place for a value that the rules derive from a stack, and whose type the core does not know.

use std::any::Any;
use std::panic::RefUnwindSafe;
use std::sync::{Arc, OnceLock};

/// A value that is set once. Clones that are made afterwards share it.
#[derive(Clone, Default)]
pub struct DerivedCache(OnceLock<Arc<dyn Any + Send + Sync + RefUnwindSafe>>);

impl DerivedCache {
    pub fn new<T: Any + Send + Sync + RefUnwindSafe>(value: T) -> Self {
        let own = Self::default();
        own.get_or_init(|| value);
        own
    }

    /// Returns the value, if it is set and has this type.
    pub fn get<T: Any>(&self) -> Option<&T> {
        let value: &dyn Any = &**self.0.get()?;
        value.downcast_ref()
    }

    /// Returns the value, and sets it first if necessary.
    ///
    /// # Panics
    ///
    /// If a value of another type is set.
    pub fn get_or_init<T: Any + Send + Sync + RefUnwindSafe>(
        &self,
        make: impl FnOnce() -> T,
    ) -> &T {
        self.0.get_or_init(|| Arc::new(make()));
        self.get().expect("each place holds one type")
    }
}

impl std::fmt::Debug for DerivedCache {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Derived")
    }
}
