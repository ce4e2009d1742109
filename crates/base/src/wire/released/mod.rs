//! The released forms of the items of `wire` that have changed.

mod old_names;

use std::sync::OnceLock;

/// The released copy of a working value, for a released method that returns a reference. Its owner empties it at each change.
/// Comparisons ignore it, and a clone is empty.
#[derive(Debug)]
pub struct Lent<T>(OnceLock<Box<T>>);

impl<T> Lent<T> {
    pub fn get_or_init(&self, copy: impl FnOnce() -> T) -> &T {
        self.0.get_or_init(|| Box::new(copy()))
    }

    pub fn clear(&mut self) {
        self.0.take();
    }
}

impl<T> Default for Lent<T> {
    fn default() -> Self {
        Self(OnceLock::new())
    }
}

impl<T> Clone for Lent<T> {
    fn clone(&self) -> Self {
        Self::default()
    }
}

impl<T> PartialEq for Lent<T> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl<T> Eq for Lent<T> {}

/// Converts the listed variants of an enum to those of its twin, field by field. The arms of other variants follow a `;`.
#[doc(hidden)]
#[macro_export]
macro_rules! convert {
    ($value:expr, $from:ident => $to:ident:
        $($variant:ident $(($($item:ident),*))? $({$($field:ident),*})?),* $(; $($other:tt)*)?) => {
        match $value {
            $($from::$variant $(($($item),*))? $({$($field),*})? =>
                $to::$variant $(($($item.into()),*))? $({$($field: $field.into()),*})?,)*
            $($($other)*)?
        }
    };
}
pub use convert;

/// Converts each item of a list.
pub fn convert_all<T: Into<U>, U>(items: Vec<T>) -> Vec<U> {
    items.into_iter().map(Into::into).collect()
}
