//! The released forms of the items of `ui` that have changed.

mod old_names;

pub use crate::ui::Appearance as Look;
pub use crate::ui::DetailsArea as Aside;

use crate::app::{App, Hit};

/// What is at a column and row of the terminal, counted from 0.
pub fn hit(app: &App, appearance: &super::Appearance, column: u16, row: u16) -> Hit {
    super::hits::hit(app, appearance, column, row).into()
}
