//! The pages that show an answer of the session: what opens each one, and its keys. `pages` has their text.

mod changes;
mod copies;
mod fencing;
mod logs;
mod matrix;
mod why;
