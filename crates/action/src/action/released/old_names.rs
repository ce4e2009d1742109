//! The methods of release 0.1.0 that have another name now.
#![expect(missing_docs, reason = "each deprecation names the item that is documented")]

impl crate::action::Basis {
    #[deprecated(since = "0.2.0", note = "use `changed_facts`")]
    pub fn moved(
        &self,
        relies_on: &[crate::model::FactKey],
        situation: crate::situation::Situation<'_>,
    ) -> Vec<crate::action::BasisChange> {
        self.changed_facts(relies_on, situation)
    }
}

impl crate::action::Execution {
    #[deprecated(since = "0.2.0", note = "use `poll`")]
    pub fn look(&mut self, situation: crate::situation::Situation<'_>) -> Vec<crate::action::ExecutionOrder> {
        self.poll(situation)
    }
}

impl crate::action::Expect {
    #[deprecated(since = "0.2.0", note = "use `description`")]
    pub fn words(&self) -> String {
        self.description()
    }
}

impl crate::action::TemporaryChange {
    #[deprecated(since = "0.2.0", note = "use `description`")]
    pub fn words(&self) -> String {
        self.description()
    }
}

impl crate::action::ActionPlan {
    #[deprecated(since = "0.2.0", note = "use `with_configuration`")]
    #[must_use]
    pub fn informed(self, skeleton: &crate::model::Skeleton) -> Self {
        self.with_configuration(skeleton)
    }
}

impl crate::forecast::preview::Preview {
    #[deprecated(since = "0.2.0", note = "use `placements`")]
    pub fn places(&self) -> Option<crate::model::Placement> {
        self.placements()
    }

    #[deprecated(since = "0.2.0", note = "use `first_placements`")]
    pub fn places_at_first(&self) -> Option<crate::model::Placement> {
        self.first_placements()
    }
}

impl crate::forecast::preview::PreviewStep {
    #[deprecated(since = "0.2.0", note = "use `args`")]
    pub fn words(&self) -> Vec<String> {
        self.args()
    }
}

impl crate::forecast::why::Reason {
    #[deprecated(since = "0.2.0", note = "use `description`")]
    pub fn words(&self) -> String {
        self.description()
    }
}
