//! Runs scenes on one lab, one after the other; a failed scene does not stop the others.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::Instant;

use crate::lab::{Kind, Lab, missing_requirement};

/// The state of the cluster after a scene.
#[derive(Clone, Copy, PartialEq)]
pub enum After {
    /// The cluster is unchanged.
    AsBefore,
    /// The cluster was changed and must be restored.
    Changed,
}

/// A scene: its name, the state after it, and its function.
pub type Scene = (&'static str, After, fn(&Lab));

/// Runs all scenes whose name contains `HATUI_SCENE`, and checks the cluster after each one.
pub fn play(hatui: &'static str, kind: Kind, scenes: &[Scene], check: fn(&Lab), heal: fn(&Lab)) {
    assert_eq!(missing_requirement(kind), None, "the lab cannot run here");
    let began = Instant::now();
    let lab = Lab::up(kind, hatui);
    let only = std::env::var("HATUI_SCENE").unwrap_or_default();
    let mut failed = Vec::new();
    for (name, after, scene) in scenes.iter().filter(|(name, ..)| name.contains(&only)) {
        let (start, before) = (Instant::now(), lab.started());
        let outcome = catch_unwind(AssertUnwindSafe(|| {
            scene(&lab);
            check(&lab);
        }));
        let result = if outcome.is_ok() { "ok" } else { "FAILED" };
        eprintln!("scene: {name} … {result} ({:.1} s)", start.elapsed().as_secs_f64());
        if outcome.is_err() {
            failed.push(*name);
            lab.print_logs(before);
        }
        if outcome.is_ok() && *after == After::AsBefore {
            continue;
        }
        let start = Instant::now();
        if catch_unwind(AssertUnwindSafe(|| heal(&lab))).is_err() {
            lab.print_logs(lab.started());
            panic!("cluster not restored after: {name}; failed scenes: {failed:?}");
        }
        eprintln!("       restored in {:.1} s", start.elapsed().as_secs_f64());
    }
    eprintln!("all scenes: {:.0} s", began.elapsed().as_secs_f64());
    assert!(failed.is_empty(), "failed scenes: {failed:?}");
}
