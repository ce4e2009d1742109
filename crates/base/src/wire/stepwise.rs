//! A wrapper that shortens the build, for nested iterators with many callers.

/// Passes on only `next`. Otherwise each `find`, `any` or `collect` of a caller is compiled once more for each adapter inside.
#[derive(Debug, Clone)]
pub struct Stepwise<I>(pub I);

impl<I: Iterator> Iterator for Stepwise<I> {
    type Item = I::Item;

    fn next(&mut self) -> Option<I::Item> {
        self.0.next()
    }
}

impl<I: DoubleEndedIterator> DoubleEndedIterator for Stepwise<I> {
    fn next_back(&mut self) -> Option<I::Item> {
        self.0.next_back()
    }
}
