//! What stays changed after an action that has not reached its end.

use super::Execution;

impl Execution {
    /// The steps that no later one undoes, and that have taken effect or may have. The journal has the temporary ones.
    pub fn lasting_changes(&self) -> Vec<String> {
        let (mut done, mut sent) = (Vec::new(), Vec::new());
        for at in self.run.not_undone() {
            let step = self.plan().steps.get(at).filter(|step| step.leaves.is_none() && !step.releases);
            let list = if self.run.done().any(|own| own == at) { &mut done } else { &mut sent };
            list.extend(step.map(|step| step.description.as_str()));
        }
        let mut lines = Vec::new();
        for (state, steps) in [("already done", done), ("perhaps done", sent)] {
            if !steps.is_empty() {
                lines.push(format!("{state}, and not undone: \"{}\"", steps.join("\", \"")));
            }
        }
        lines
    }
}
