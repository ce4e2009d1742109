//! The methods of release 0.1.0 that have another name now.
#![expect(missing_docs, reason = "each deprecation names the item that is documented")]

impl crate::model::SimulatedStatus {
    #[deprecated(since = "0.2.0", note = "use `placements`")]
    pub fn places(&self) -> crate::model::Placement {
        self.placements()
    }
}

impl crate::model::Cluster {
    #[deprecated(since = "0.2.0", note = "use `state`")]
    pub fn picture(&self) -> &crate::model::ClusterState {
        self.state()
    }

    #[deprecated(since = "0.2.0", note = "use `current_facts`")]
    pub fn held(&self) -> &std::collections::BTreeMap<crate::model::FactKey, crate::model::Reported> {
        self.current_facts()
    }

    #[deprecated(since = "0.2.0", note = "use `clear_node`")]
    pub fn leave(&mut self, key: &crate::wire::NodeKey, contact: crate::model::Contact, at: crate::wire::Stamp) {
        self.clear_node(key, contact, at);
    }

    #[deprecated(since = "0.2.0", note = "use `set_headers_only`")]
    pub fn pace(&mut self, key: &crate::wire::NodeKey, headers_only: bool) {
        self.set_headers_only(key, headers_only);
    }

    #[deprecated(since = "0.2.0", note = "use `can_reconnect`")]
    pub fn is_only_apart(&self, replica: &crate::model::ReplicaSet, tie: &crate::model::DrbdConnection) -> bool {
        self.can_reconnect(replica, tie)
    }
}

impl crate::model::Fact {
    #[deprecated(since = "0.2.0", note = "use `is_unknown`")]
    pub fn is_ignorance(&self) -> bool {
        self.is_unknown()
    }
}

impl crate::model::Failure {
    #[deprecated(since = "0.2.0", note = "use `summary`")]
    pub fn place(&self) -> String {
        self.summary()
    }
}

impl crate::model::FenceSetup {
    #[deprecated(since = "0.2.0", note = "use `fence_methods`")]
    pub fn ways(&self, target: &crate::model::NodeName) -> Vec<(Option<u8>, Vec<&crate::model::FenceDevice>)> {
        self.fence_methods(target)
    }
}

impl crate::model::ClusterState {
    #[deprecated(since = "0.2.0", note = "use `longest_unequal`")]
    pub fn apart(&self) -> Option<(&crate::model::DrbdName, crate::model::Equality)> {
        self.longest_unequal()
    }
}

impl crate::model::Primitive {
    #[deprecated(since = "0.2.0", note = "use `problems`")]
    pub fn troubles(&self) -> impl Iterator<Item = &'static str> {
        self.problems()
    }
}

impl crate::model::ReplicaSet {
    #[deprecated(since = "0.2.0", note = "use `standalone_peers`")]
    pub fn given_up_on(&self, node: &crate::model::NodeName) -> impl Iterator<Item = &crate::model::NodeName> {
        self.standalone_peers(node)
    }

    #[deprecated(since = "0.2.0", note = "use `is_in_sync`")]
    pub fn is_whole(&self) -> bool {
        self.is_in_sync()
    }

    #[deprecated(since = "0.2.0", note = "use `promotion_risk`")]
    pub fn doubt(&self, node: &crate::model::NodeName) -> Option<crate::model::PromotionRisk<'_>> {
        self.promotion_risk(node)
    }

    #[deprecated(since = "0.2.0", note = "use `connect_commands`")]
    pub fn connects(&self, tie: &crate::model::DrbdConnection) -> Vec<String> {
        self.connect_commands(tie)
    }

    #[deprecated(since = "0.2.0", note = "use `split_brain_steps`")]
    pub fn ways_out(&self, tie: &crate::model::DrbdConnection) -> Vec<String> {
        self.split_brain_steps(tie)
    }

    #[deprecated(since = "0.2.0", note = "use `split_brain_fix`")]
    pub fn way_out(&self, tie: &crate::model::DrbdConnection) -> String {
        self.split_brain_fix(tie)
    }
}

impl crate::model::Simulation {
    #[deprecated(since = "0.2.0", note = "use `is_noop`")]
    pub fn is_nothing(&self) -> bool {
        self.is_noop()
    }
}

impl crate::model::Resync {
    #[deprecated(since = "0.2.0", note = "use `is_paused`")]
    pub fn is_held(&self) -> bool {
        self.is_paused()
    }
}

impl crate::model::DrbdConnection {
    #[deprecated(since = "0.2.0", note = "use `is_standalone`")]
    pub fn given_up(&self) -> bool {
        self.is_standalone()
    }
}

impl crate::model::View {
    #[deprecated(since = "0.2.0", note = "use `set_headers_only`")]
    pub fn pace(&mut self, headers_only: bool) {
        self.set_headers_only(headers_only);
    }
}
