//! The methods of release 0.1.0 that have another name now.
#![expect(missing_docs, reason = "each deprecation names the item that is documented")]

impl crate::ui::PaneArea {
    #[deprecated(since = "0.2.0", note = "use `visible_rows`")]
    pub fn places<'a>(
        &'a self,
        app: &'a crate::app::App,
    ) -> impl Iterator<Item = (usize, &'a crate::app::Row, ratatui::layout::Rect)> {
        self.visible_rows(app)
    }
}
