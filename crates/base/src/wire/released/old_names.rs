//! The methods of release 0.1.0 that have another name now.
#![expect(missing_docs, reason = "each deprecation names the item that is documented")]

impl crate::wire::Argv {
    #[deprecated(since = "0.2.0", note = "use `as_slice`")]
    pub fn words(&self) -> &[String] {
        self.as_slice()
    }
}
