//! Stable sorts that share one instance of the standard library's sort.
//!
//! `sort_by_key` and its kin are compiled again for each closure, as some 35 functions.

use core::cmp::Ordering;

/// The stable sorts of a slice.
pub trait Orderable<T> {
    fn order_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    fn order(&mut self)
    where
        T: Ord,
    {
        self.order_by(T::cmp);
    }

    /// Computes each key once.
    fn order_by_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K);
}

impl<T> Orderable<T> for [T] {
    fn order_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let swaps = sorting_swaps(self.len(), &mut |left, right| compare(&self[left], &self[right]));
        apply_swaps(self, &swaps);
    }

    fn order_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        let mut keys: Vec<K> = Vec::with_capacity(self.len());
        for item in &*self {
            keys.push(key(item));
        }
        apply_swaps(self, &swaps_for_keys(&keys));
    }
}

pub(super) fn swaps_for_keys<K: Ord>(keys: &[K]) -> Vec<usize> {
    sorting_swaps(keys.len(), &mut |left, right| keys[left].cmp(&keys[right]))
}

/// For each position in turn, the position to swap it with; empty if the items are in order.
fn sorting_swaps(length: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    if (1..length).all(|next| compare(next - 1, next).is_le()) {
        return Vec::new();
    }
    let mut sources: Vec<usize> = (0..length).collect();
    sources.sort_by(|left, right| compare(*left, *right));
    for position in 0..length {
        // An earlier swap has moved the item that was before this position.
        while sources[position] < position {
            sources[position] = sources[sources[position]];
        }
    }
    sources
}

pub(super) fn apply_swaps<T>(items: &mut [T], swaps: &[usize]) {
    for (position, other) in swaps.iter().enumerate() {
        items.swap(position, *other);
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn the_order_is_that_of_the_stable_sort(items in prop::collection::vec((0..9_u8, any::<u8>()), 0..60)) {
            let [mut expected, mut by_key, mut compared] = [items.clone(), items.clone(), items];
            expected.sort_by_key(|item| item.0);
            by_key.order_by_key(|item| item.0);
            compared.order_by(|left, right| left.0.cmp(&right.0));
            prop_assert_eq!(&by_key, &expected);
            prop_assert_eq!(&compared, &expected);
        }
    }
}
