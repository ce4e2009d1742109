//! The released summary of an answer. hatui itself shows its headline.

use crate::forecast::whatif::{Answer, Outlook, ResourceOutcome};
use crate::situation::operands::list;

impl Answer {
    /// A summary: services that stay down, else the worst reason, else the new nodes of the services.
    pub fn summary(&self) -> String {
        let down = self.services_down();
        if !down.is_empty() {
            return format!("down: {}", list(&down));
        }
        let moved = self.services.iter().filter_map(|service| match &service.fate {
            ResourceOutcome::Recovered(nodes) | ResourceOutcome::Promoted(nodes) => {
                Some(format!("{} → {}", service.id, list(&nodes.iter().collect::<Vec<_>>())))
            }
            _ => None,
        });
        let moved: Vec<String> = moved.collect();
        match self.outlook {
            Outlook::Fine if moved.is_empty() => "nothing moves".to_owned(),
            Outlook::Fine => moved.join(", "),
            _ => self.objection().unwrap_or_default().to_owned(),
        }
    }
}
