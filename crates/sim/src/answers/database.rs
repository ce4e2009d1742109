//! The answer of a simulated PostgreSQL to `hatui-database`. Its replicas stream asynchronously, and nothing crashes it.

use core::fmt::Write as _;

use super::super::pacemaker::status::{Ix, SimRole};
use super::super::world::World;
use super::ToolOutput;

/// The position of each primary. No simulated client writes.
const POSITION: u64 = 5 << 30;

pub(super) fn answer(world: &World, node: Ix, args: &[&str]) -> ToolOutput {
    let Some(database) = &world.scenario.postgresql else {
        return ToolOutput::error("there is no user postgres\n", 77, 20);
    };
    let role = |node: Ix| {
        let machine = &world.machines[node];
        machine.lrm.get(&database.resource).filter(|_| machine.partition.is_some()).map(|instance| instance.role)
    };
    let in_role = |wanted: SimRole| (0..world.machines.len()).filter(move |node| role(*node) == Some(wanted));
    let text = match role(node) {
        role if args.get(1) == Some(&"controldata") => {
            let state = match role {
                Some(SimRole::Promoted) => "in production",
                Some(SimRole::Unpromoted) => "in archive recovery",
                _ => "shut down in recovery",
            };
            format!(
                "Database cluster state: {state}\nLatest checkpoint's TimeLineID: 1\nMin recovery ending loc's timeline: 1\n"
            )
        }
        Some(SimRole::Promoted) => {
            let start = format!("role:master\nposition:{POSITION}\nsynchronous_commit:on\n");
            in_role(SimRole::Unpromoted).fold(start, |mut text, standby| {
                _ = writeln!(text, "sender:streaming async {}", world.name(standby));
                text
            })
        }
        Some(SimRole::Unpromoted) => {
            let lag = database.lag_kib.get(world.name(node)).map_or(0, |kib| kib * 1024);
            let receiver = if in_role(SimRole::Promoted).next().is_some() { "receiver:streaming\n" } else { "" };
            format!("role:slave\nposition:{}\n{receiver}", POSITION.saturating_sub(lag))
        }
        _ => return ToolOutput::error("psql: error: connection to server failed: No such file or directory\n", 2, 30),
    };
    ToolOutput::text(text, 60)
}
