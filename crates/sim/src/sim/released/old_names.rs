//! The methods of release 0.1.0 that have another name now.
#![expect(missing_docs, reason = "each deprecation names the item that is documented")]

impl crate::sim::machines::SimulatedMachines {
    #[deprecated(since = "0.2.0", note = "use `advance`")]
    pub fn pass(&mut self, time: core::time::Duration) {
        self.advance(time);
    }

    #[deprecated(since = "0.2.0", note = "use `last_duration`")]
    pub fn lasted(&self) -> core::time::Duration {
        self.last_duration()
    }

    #[deprecated(since = "0.2.0", note = "use `inject_fault`")]
    pub fn prepare(&mut self, place: &str, mishap: crate::sim::machines::StepFault) {
        self.inject_fault(place, mishap);
    }

    #[deprecated(since = "0.2.0", note = "use `add_signature`")]
    pub fn sign(&mut self, place: &str, path: &str, signature: &str) -> bool {
        self.add_signature(place, path, signature)
    }

    #[deprecated(since = "0.2.0", note = "use `filesystem_size`")]
    pub fn room(&self, volume: &str) -> Option<u64> {
        self.filesystem_size(volume)
    }

    #[deprecated(since = "0.2.0", note = "use `is_reachable`")]
    pub fn answers(&self, place: &str) -> bool {
        self.is_reachable(place)
    }

    #[deprecated(since = "0.2.0", note = "use `violations`")]
    pub fn breaches(&self) -> &[crate::sim::machines::Violation] {
        self.violations()
    }
}
