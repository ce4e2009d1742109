//! A map in the order of its keys, which costs the compiler little.
//!
//! A `BTreeMap` is compiled again for each pair of types, as some 90 functions, and each `collect` into one adds a sort. The methods here
//! behave as those of `BTreeMap` do. But an insertion or a removal moves all later entries, so a map that is filled
//! entry by entry from a log, or from all elements of a CIB, stays a `BTreeMap`.

use core::borrow::Borrow;
use core::ops::Index;
use core::{fmt, mem, slice};
use std::vec;

use super::ordering::{apply_swaps, swaps_for_keys};

/// Keys and values are apart, so that all maps with one type of key share their search.
#[derive(Clone, PartialEq, Eq)]
pub struct SortedMap<K, V> {
    keys: Vec<K>,
    values: Vec<V>,
}

/// The position of a key; `Err`: where it would be.
fn search<K: Borrow<Q>, Q: Ord + ?Sized>(keys: &[K], key: &Q) -> Result<usize, usize> {
    keys.binary_search_by(|own| own.borrow().cmp(key))
}

impl<K, V> SortedMap<K, V> {
    pub const fn new() -> Self {
        Self { keys: Vec::new(), values: Vec::new() }
    }

    pub fn len(&self) -> usize {
        self.keys.len()
    }

    pub fn is_empty(&self) -> bool {
        self.keys.is_empty()
    }

    pub fn clear(&mut self) {
        *self = Self::new();
    }

    pub fn keys(&self) -> slice::Iter<'_, K> {
        self.keys.iter()
    }

    pub fn values(&self) -> slice::Iter<'_, V> {
        self.values.iter()
    }

    pub fn values_mut(&mut self) -> slice::IterMut<'_, V> {
        self.values.iter_mut()
    }

    pub fn into_keys(self) -> vec::IntoIter<K> {
        self.keys.into_iter()
    }

    pub fn into_values(self) -> vec::IntoIter<V> {
        self.values.into_iter()
    }

    pub fn iter(&self) -> MapPairs<slice::Iter<'_, K>, slice::Iter<'_, V>> {
        MapPairs { keys: self.keys.iter(), values: self.values.iter() }
    }

    pub fn iter_mut(&mut self) -> MapPairs<slice::Iter<'_, K>, slice::IterMut<'_, V>> {
        MapPairs { keys: self.keys.iter(), values: self.values.iter_mut() }
    }

    pub fn first_key_value(&self) -> Option<(&K, &V)> {
        self.iter().next()
    }

    pub fn last_key_value(&self) -> Option<(&K, &V)> {
        self.iter().next_back()
    }

    pub fn pop_first(&mut self) -> Option<(K, V)> {
        if self.is_empty() { None } else { Some((self.keys.remove(0), self.values.remove(0))) }
    }

    pub fn retain(&mut self, mut is_kept: impl FnMut(&K, &mut V) -> bool) {
        let mut kept: usize = 0;
        for position in 0..self.len() {
            if is_kept(&self.keys[position], &mut self.values[position]) {
                self.keys.swap(kept, position);
                self.values.swap(kept, position);
                kept += 1;
            }
        }
        self.keys.truncate(kept);
        self.values.truncate(kept);
    }

    /// Removes these entries, and returns them.
    pub fn take_if(&mut self, mut is_taken: impl FnMut(&K, &V) -> bool) -> Self {
        let mut taken = Self::new();
        for (key, value) in mem::take(self) {
            let map = if is_taken(&key, &value) { &mut taken } else { &mut *self };
            map.insert_at(map.len(), key, value);
        }
        taken
    }

    pub fn contains_key<Q: Ord + ?Sized>(&self, key: &Q) -> bool
    where
        K: Borrow<Q>,
    {
        search(&self.keys, key).is_ok()
    }

    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        Some(&self.values[search(&self.keys, key).ok()?])
    }

    pub fn get_key_value<Q: Ord + ?Sized>(&self, key: &Q) -> Option<(&K, &V)>
    where
        K: Borrow<Q>,
    {
        let position = search(&self.keys, key).ok()?;
        Some((&self.keys[position], &self.values[position]))
    }

    pub fn get_mut<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<&mut V>
    where
        K: Borrow<Q>,
    {
        Some(&mut self.values[search(&self.keys, key).ok()?])
    }

    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        let position = search(&self.keys, key).ok()?;
        self.keys.remove(position);
        Some(self.values.remove(position))
    }

    fn insert_at(&mut self, position: usize, key: K, value: V) -> &mut V {
        self.keys.insert(position, key);
        self.values.insert(position, value);
        &mut self.values[position]
    }
}

impl<K: Ord, V> SortedMap<K, V> {
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        match search(&self.keys, &key) {
            Ok(position) => Some(mem::replace(&mut self.values[position], value)),
            Err(position) => {
                self.insert_at(position, key, value);
                None
            }
        }
    }

    pub fn entry(&mut self, key: K) -> MapEntry<'_, K, V> {
        MapEntry { position: search(&self.keys, &key), map: self, key }
    }

    /// Of equal keys, the last one counts.
    fn from_unsorted(mut keys: Vec<K>, mut values: Vec<V>) -> Self {
        let swaps = swaps_for_keys(&keys);
        apply_swaps(&mut keys, &swaps);
        apply_swaps(&mut values, &swaps);
        let mut kept: usize = 0;
        for position in 0..keys.len() {
            if keys.get(position + 1) != Some(&keys[position]) {
                keys.swap(kept, position);
                values.swap(kept, position);
                kept += 1;
            }
        }
        keys.truncate(kept);
        values.truncate(kept);
        Self { keys, values }
    }
}

/// The place of one key, which the map may lack.
pub struct MapEntry<'a, K, V> {
    map: &'a mut SortedMap<K, V>,
    key: K,
    position: Result<usize, usize>,
}

impl<'a, K, V> MapEntry<'a, K, V> {
    pub fn and_modify(self, change: impl FnOnce(&mut V)) -> Self {
        if let Ok(position) = self.position {
            change(&mut self.map.values[position]);
        }
        self
    }

    pub fn or_insert_with(self, value: impl FnOnce() -> V) -> &'a mut V {
        match self.position {
            Ok(position) => &mut self.map.values[position],
            Err(position) => self.map.insert_at(position, self.key, value()),
        }
    }

    pub fn or_insert(self, value: V) -> &'a mut V {
        self.or_insert_with(|| value)
    }

    pub fn or_default(self) -> &'a mut V
    where
        V: Default,
    {
        self.or_insert_with(V::default)
    }
}

/// The keys with their values. `Zip` would do, but has many more functions to compile.
#[derive(Debug, Clone)]
pub struct MapPairs<A, B> {
    keys: A,
    values: B,
}

impl<A: Iterator, B: Iterator> Iterator for MapPairs<A, B> {
    type Item = (A::Item, B::Item);

    fn next(&mut self) -> Option<Self::Item> {
        Some((self.keys.next()?, self.values.next()?))
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        self.keys.size_hint()
    }
}

impl<A: DoubleEndedIterator, B: DoubleEndedIterator> DoubleEndedIterator for MapPairs<A, B> {
    fn next_back(&mut self) -> Option<Self::Item> {
        Some((self.keys.next_back()?, self.values.next_back()?))
    }
}

impl<K, V> IntoIterator for SortedMap<K, V> {
    type Item = (K, V);
    type IntoIter = MapPairs<vec::IntoIter<K>, vec::IntoIter<V>>;

    fn into_iter(self) -> Self::IntoIter {
        MapPairs { keys: self.keys.into_iter(), values: self.values.into_iter() }
    }
}

impl<'a, K, V> IntoIterator for &'a SortedMap<K, V> {
    type Item = (&'a K, &'a V);
    type IntoIter = MapPairs<slice::Iter<'a, K>, slice::Iter<'a, V>>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

impl<'a, K, V> IntoIterator for &'a mut SortedMap<K, V> {
    type Item = (&'a K, &'a mut V);
    type IntoIter = MapPairs<slice::Iter<'a, K>, slice::IterMut<'a, V>>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter_mut()
    }
}

impl<K: Ord, V> FromIterator<(K, V)> for SortedMap<K, V> {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(pairs: I) -> Self {
        let Self { mut keys, mut values } = Self::new();
        for (key, value) in pairs {
            keys.push(key);
            values.push(value);
        }
        Self::from_unsorted(keys, values)
    }
}

impl<K: Ord, V> Extend<(K, V)> for SortedMap<K, V> {
    fn extend<I: IntoIterator<Item = (K, V)>>(&mut self, pairs: I) {
        for (key, value) in pairs {
            self.insert(key, value);
        }
    }
}

impl<K: Ord, V, const N: usize> From<[(K, V); N]> for SortedMap<K, V> {
    fn from(pairs: [(K, V); N]) -> Self {
        Self::from_iter(pairs)
    }
}

impl<K: Borrow<Q>, Q: Ord + ?Sized, V> Index<&Q> for SortedMap<K, V> {
    type Output = V;

    #[expect(clippy::expect_used, reason = "as with each index, the caller knows that it is valid")]
    fn index(&self, key: &Q) -> &V {
        self.get(key).expect("the map has this key")
    }
}

impl<K, V> Default for SortedMap<K, V> {
    fn default() -> Self {
        Self::new()
    }
}

impl<K: fmt::Debug, V: fmt::Debug> fmt::Debug for SortedMap<K, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self).finish()
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn it_behaves_as_a_btree_map(
            first in prop::collection::vec((0..20_u8, any::<u8>()), 0..40),
            steps in prop::collection::vec((0..7, 0..20_u8, any::<u8>()), 0..60),
        ) {
            let mut own: SortedMap<u8, u8> = first.iter().copied().collect();
            let mut tree: BTreeMap<u8, u8> = first.into_iter().collect();
            for (step, key, value) in steps {
                prop_assert_eq!(format!("{own:?}"), format!("{tree:?}"));
                match step {
                    0 => prop_assert_eq!(own.insert(key, value), tree.insert(key, value)),
                    1 => prop_assert_eq!(own.remove(&key), tree.remove(&key)),
                    2 => prop_assert_eq!(own.get(&key), tree.get(&key)),
                    3 => prop_assert_eq!(own.pop_first(), tree.pop_first()),
                    4 => prop_assert_eq!(
                        own.entry(key).and_modify(|old| *old /= 2).or_insert(value),
                        tree.entry(key).and_modify(|old| *old /= 2).or_insert(value)
                    ),
                    5 => prop_assert!(own.take_if(|_, old| *old < key).into_iter().eq(tree.extract_if(.., |_, old| *old < key))),
                    _ => {
                        own.retain(|_, old| *old % 5 != value % 5);
                        tree.retain(|_, old| *old % 5 != value % 5);
                    }
                }
            }
            prop_assert!(own.into_iter().rev().eq(tree.into_iter().rev()));
        }
    }
}
