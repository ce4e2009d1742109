//! The fencings that have happened while a plan was carried out. No plan orders one.

use std::collections::BTreeSet;

use crate::Facts;

impl Facts {
    /// A sentence for each node that was fenced since the earlier facts, or that is about to be.
    pub fn fencings_since(&self, earlier: &Self) -> Vec<String> {
        let (mut fenced, mut lost) = (BTreeSet::new(), BTreeSet::new());
        for (before, now) in earlier.nodes.iter().zip(&self.nodes) {
            let Some((before, now)) = before.read().zip(now.read()) else { continue };
            // A node that joins gets the old history of the others.
            if before.online.is_empty() || before.boot != now.boot {
                continue;
            }
            fenced.extend(now.fencings.difference(&before.fencings).map(|fencing| &fencing.target));
            lost.extend(now.unclean.iter().filter(|node| !before.unclean.contains(node)));
        }

        let mut sentences = Vec::new();
        for node in &fenced {
            sentences.push(format!("{node} was fenced during this command"));
        }
        for node in lost.difference(&fenced) {
            sentences.push(format!("{node} became UNCLEAN during this command, and must be fenced"));
        }
        sentences
    }
}
