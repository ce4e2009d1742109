//! When systemd-networkd starts, as after an upgrade, it removes each address that it did not configure: also a service address.

use super::Planner;
use super::service::card::card_for;

const KEEP: &str = "# Written by hatui. A restart of systemd-networkd keeps the service addresses of Pacemaker.\n\
                    [Network]\nKeepConfiguration=static\n";

/// Protects the cards that get a service address. systemd-networkd reads the file when it starts, so nothing is reloaded.
pub(super) fn keep_service_addresses(planner: &mut Planner<'_>, node_index: usize) {
    let spec = planner.spec;
    let Some(machine) = planner.facts.nodes[node_index].read().filter(|_| planner.adds_precautions()) else { return };
    let cards = spec.volumes_on(node_index).filter_map(|volume| card_for(machine, volume.service.address?.addr()));
    for file in cards.filter_map(|card| machine.networkd_files.get(card)) {
        planner.ensure_file(node_index, &format!("/etc/systemd/network/{file}.d/hatui.conf"), KEEP);
    }
}
