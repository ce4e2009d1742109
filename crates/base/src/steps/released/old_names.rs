//! The methods of release 0.1.0 that have another name now.
#![expect(missing_docs, reason = "each deprecation names the item that is documented")]

impl crate::steps::JobResult<'_> {
    #[deprecated(since = "0.2.0", note = "use `summary`")]
    pub fn words(&self) -> String {
        self.summary()
    }
}

impl<J: Clone> crate::steps::Run<J> {
    #[deprecated(since = "0.2.0", note = "use `poll`")]
    pub fn look(&mut self, checks: &mut impl crate::steps::Checks<J>) -> Vec<crate::steps::RunOrder<J>> {
        self.poll(checks)
    }
}
