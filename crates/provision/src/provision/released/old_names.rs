//! The methods of release 0.1.0 that have another name now.
#![expect(missing_docs, reason = "each deprecation names the item that is documented")]

impl crate::provision::Apply {
    #[deprecated(since = "0.2.0", note = "use `push_output`")]
    pub fn says(&mut self, tag: crate::action::RunTag, bytes: &[u8]) {
        self.push_output(tag, bytes);
    }
}

impl crate::provision::Plan {
    #[deprecated(since = "0.2.0", note = "use `estimate`")]
    pub fn lasts(&self) -> core::time::Duration {
        self.estimate()
    }
}

impl crate::provision::FailoverTest {
    #[deprecated(since = "0.2.0", note = "use `handle`")]
    pub fn hear(&mut self, news: crate::provision::TestEvent, at: crate::wire::Stamp) {
        self.handle(news, at);
    }

    #[deprecated(since = "0.2.0", note = "use `poll`")]
    pub fn look(
        &mut self,
        situation: crate::situation::Situation<'_>,
        stopwatch: &crate::action::Stopwatch,
    ) -> Option<crate::provision::TestOrder> {
        self.poll(situation, stopwatch)
    }
}

impl crate::provision::Spec {
    #[deprecated(since = "0.2.0", note = "use `node_indexes`")]
    pub fn each(&self) -> core::ops::Range<usize> {
        self.node_indexes()
    }

    #[deprecated(since = "0.2.0", note = "use `machine_ids`")]
    pub fn places(&self) -> Vec<crate::provision::MachineId> {
        self.machine_ids()
    }
}
