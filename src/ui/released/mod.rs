//! The released forms of the items of `ui` that have changed.

mod old_names;

pub use crate::ui::Appearance as Look;
pub use crate::ui::DetailsArea as Aside;
