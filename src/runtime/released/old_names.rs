//! The methods of release 0.1.0 that have another name now.
#![expect(missing_docs, reason = "each deprecation names the item that is documented")]

impl crate::runtime::NodePool {
    #[deprecated(since = "0.2.0", note = "use `with_defaults`")]
    #[must_use]
    pub fn reaching(self, host: Option<String>, ssh: Option<std::sync::Arc<crate::transport::SshOptions>>) -> Self {
        self.with_defaults(host, ssh)
    }
}
