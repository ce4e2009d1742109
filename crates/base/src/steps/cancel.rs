//! Cancelling slow work: the first interrupt waits for what runs, a second Ctrl-C does not.

/// How far cancelling has come.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Cancel {
    /// The work goes on.
    #[default]
    No,
    /// Nothing new starts, and what runs is waited for.
    Waiting,
    /// The user does not wait.
    Leaving,
}

impl Cancel {
    /// Takes an interrupt, and returns the new state if it changed. Only a key leaves: a terminal that is closed sends several
    /// signals.
    pub fn interrupt(&mut self, is_key: bool) -> Option<Self> {
        *self = match *self {
            Self::No => Self::Waiting,
            Self::Waiting if is_key => Self::Leaving,
            Self::Waiting | Self::Leaving => return None,
        };
        Some(*self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_second_interrupt_by_key_leaves() {
        let mut cancel = Cancel::default();
        let changes = [false, false, true, true].map(|is_key| cancel.interrupt(is_key));
        assert_eq!(changes, [Some(Cancel::Waiting), None, Some(Cancel::Leaving), None]);
    }
}
