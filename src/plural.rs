//! Counts with the singular or plural of a noun.
