//! The methods of release 0.1.0 that have another name now.
#![expect(missing_docs, reason = "each deprecation names the item that is documented")]

impl crate::app::App {
    #[deprecated(since = "0.2.0", note = "use `action_status`")]
    pub fn aside(&self) -> Option<crate::app::StatusLine> {
        self.action_status()
    }

    #[deprecated(since = "0.2.0", note = "use `exit_messages`")]
    pub fn parting(&self) -> Vec<String> {
        self.exit_messages()
    }

    #[deprecated(since = "0.2.0", note = "use `last_similar`")]
    pub fn last_like(&self, intent: &crate::action::Intent) -> Option<&crate::session::DurationRecord> {
        self.last_similar(intent)
    }

    #[deprecated(since = "0.2.0", note = "use `actions`")]
    pub fn acts(&self) -> &crate::session::Actions {
        self.actions()
    }

    #[deprecated(since = "0.2.0", note = "use `plan_action`")]
    pub fn intend(&mut self, intent: &crate::action::Intent) -> Vec<crate::app::Effect> {
        self.plan_action(intent)
    }

    #[deprecated(since = "0.2.0", note = "use `leftovers`")]
    pub fn left_behind(&self) -> Vec<&crate::action::JournalEntry> {
        self.leftovers()
    }

    #[deprecated(since = "0.2.0", note = "use `clear_preview`")]
    pub fn if_cleared(&self, id: &crate::model::Text) -> Option<&Result<crate::model::Simulation, crate::model::Text>> {
        self.clear_preview(id)
    }

    #[deprecated(since = "0.2.0", note = "use `query_logs`")]
    pub fn ask_logs(&mut self, of: crate::session::LogSubject) -> Vec<crate::app::Effect> {
        self.query_logs(of)
    }

    #[deprecated(since = "0.2.0", note = "use `query_why`")]
    pub fn ask_why(&mut self, resource: &crate::model::ResourceId) -> Vec<crate::app::Effect> {
        self.query_why(resource)
    }

    #[deprecated(since = "0.2.0", note = "use `queries`")]
    pub fn inquiries(&self) -> &crate::session::Queries {
        self.queries()
    }

    #[deprecated(since = "0.2.0", note = "use `query`")]
    pub fn inquire(
        &mut self,
        asked: crate::session::QueryKind,
        questions: Vec<crate::forecast::whatif::Question>,
    ) -> Vec<crate::app::Effect> {
        self.query(asked, questions)
    }

    #[deprecated(since = "0.2.0", note = "use `cancel_query`")]
    pub fn stop_inquiring(&mut self, asked: crate::session::QueryKind) {
        self.cancel_query(asked);
    }
}

impl crate::text::Line {
    #[deprecated(since = "0.2.0", note = "use `text`")]
    pub fn words(&self) -> String {
        self.text()
    }
}

impl crate::app::Screen {
    #[deprecated(since = "0.2.0", note = "use `is_stable`")]
    pub fn has_stood(&self, aim: crate::app::KeyTarget, now: crate::wire::Stamp) -> bool {
        self.is_stable(aim, now)
    }
}
