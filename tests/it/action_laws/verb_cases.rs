//! At least one case for each verb that changes a cluster: `SCENARIO | PREPARATION; … | COMMAND`.
//!
//! A preparation is a command of hatui, a fault, or `NODE# ARGUMENT…`, which runs on the node with that number.

use hatui_action::syntax::help::{VerbKind, changing_verbs};

const CASES: &str = "
pair | | resource move web ha-node-2
pair | resource move-with-constraint web ha-node-2 | resource move web ha-node-1
pair | | resource move-with-constraint web ha-node-2
pair | | resource promote store-clone ha-node-2
pair | | resource demote store-clone
pair | | resource ban web ha-node-1
pair | resource ban web ha-node-2 | resource clear web
pair | resource ban web ha-node-2 | constraint remove cli-ban-web-on-ha-node-2
pair | resource stop web | resource start web
pair | | resource stop web
pair | | resource restart web
pair | | resource restart store-clone
pair | crash | resource cleanup web-app
pair | | resource refresh web-app
pair | resource unmanage web | resource manage web
pair | | resource unmanage web
pair | | resource maintenance web on
pair | | node standby ha-node-1
pair | node standby ha-node-2 | node online ha-node-2
pair | | node maintenance ha-node-2
pair | node maintenance ha-node-2 | node ready ha-node-2
pair | unfenced loss | node clearstate ha-node-2
pair | | node fence ha-node-1
pair | | property set maintenance-mode=true
pair | cluster maintenance on | property set maintenance-mode=false
pair | | cluster maintenance on
pair | | cluster stop
pair | | cluster stop ha-node-1
pair | cluster stop | cluster start
pair | cluster stop ha-node-2 | cluster start ha-node-2
pair | cluster stop; loss | cluster survive ha-node-1
plain pair | split brain | drbd resolve store --keep ha-node-1
plain pair | drbd disconnect store ha-node-2 | drbd connect store
plain pair | | drbd disconnect store ha-node-2
plain pair | resource stop web; resource demote store-clone; cluster maintenance on | drbd primary store ha-node-1
plain pair | resource stop web; cluster maintenance on | drbd secondary store ha-node-1
plain pair | 2# drbdadm invalidate store | drbd pause-sync store ha-node-2
plain pair | 2# drbdadm invalidate store; drbd pause-sync store ha-node-2 | drbd resume-sync store ha-node-2
plain pair | | drbd verify store ha-node-2
plain pair | | drbd invalidate store ha-node-2
plain pair | | drbd resize store ha-node-1
database | | resource restart db-clone
database | | resource promote db-clone ha-node-2
database | | resource demote db-clone
database | | resource stop db-clone
database | | node standby ha-node-1
database | | cluster stop ha-node-1
database | | resource delete db-clone
pair | | resource create cache ocf:pacemaker:Dummy --group web
pair | | resource update web-ip ip=10.10.0.101
pair | | resource meta web-app migration-threshold=5
pair | | resource utilization web-app cpu=2
pair | | resource delete web-ip
pair | | resource op add web-app start timeout=90s
pair | | resource op delete web-app monitor
pair | | resource defaults update resource-stickiness=200
pair | | resource op defaults update timeout=60s
pair | | resource group add web web-ip --before store-fs
pair | | resource ungroup web web-ip
pair | cache | resource clone cache clone-max=2
pair | resource create state ocf:pacemaker:Stateful | resource promotable state
pair | cache; resource clone cache | resource unclone cache-clone
pair | | stonith create spare fence_virsh ip=10.10.0.2 username=fence identity_file=/root/key plug=ha-node-1 pcmk_host_list=ha-node-1
pair | | stonith update fence-ha-node-1 pcmk_delay_base=5s
pair | | stonith meta fence-ha-node-1 failure-timeout=10min
pair | | stonith delete fence-ha-node-1
pair | | stonith op add fence-ha-node-1 start timeout=90s
pair | | stonith op delete fence-ha-node-1 monitor
pair | | stonith level add 1 ha-node-1 fence-ha-node-1
pair | stonith level add 1 ha-node-1 fence-ha-node-1 | stonith level delete 1 target ha-node-1
pair | stonith level add 1 ha-node-1 fence-ha-node-1 | stonith level clear target ha-node-1
pair | | property set stonith-timeout=90s
pair | | property unset stonith-timeout
pair | | node attribute ha-node-1 site=north
pair | | node utilization ha-node-1 cpu=8
pair | | constraint location web prefers ha-node-2=5000
pair | | constraint location add web-home web ha-node-1 50
pair | cache | constraint colocation add cache with web
pair | cache; constraint colocation add cache with web | constraint colocation delete cache web
pair | cache | constraint order start web then start cache
pair | cache; constraint order start web then start cache | constraint order delete cache
pair | constraint location add web-home web ha-node-1 50 | constraint location delete web-home
pair | | resource param web-ip set ip 10.10.0.101
pair | | configure primitive cache ocf:pacemaker:Dummy
pair | configure primitive cache ocf:pacemaker:Dummy | configure monitor cache 30s:60s
pair | cache | configure group shop cache
pair | cache | configure modgroup web add cache before web-app
pair | cache | configure clone cache-clone cache
pair | resource create state ocf:pacemaker:Stateful | configure ms state-clone state
pair | | configure location web-home web 50: ha-node-1
pair | cache | configure colocation cache-with-web inf: cache web
pair | cache | configure order web-first Mandatory: web cache
pair | | configure fencing_topology ha-node-1: fence-ha-node-1
pair | cache; resource stop cache | configure delete cache
";

/// The simulator has no disk that detaches, no DRBD resource without data, and no scheduler for sets.
const NOT_SIMULATED: [&str; 4] =
    ["drbd attach", "drbd first-sync", "constraint colocation set", "constraint order set"];

#[derive(Debug, Clone, Copy)]
pub(super) struct VerbCase {
    pub(super) scenario: &'static str,
    pub(super) preparation: &'static str,
    pub(super) command: &'static str,
}

pub(super) fn all() -> Vec<VerbCase> {
    let of_line = |line: &'static str| {
        let [scenario, preparation, command] = line.split('|').map(str::trim).collect::<Vec<_>>()[..] else {
            panic!("not a case: {line}")
        };
        VerbCase { scenario, preparation, command }
    };
    CASES.trim().lines().map(of_line).collect()
}

/// The verbs that take their change from a file or a record have the steps of the edits.
#[test]
fn each_verb_has_a_case() {
    let verbs: Vec<_> = changing_verbs().filter(|verb| verb.kind != VerbKind::StoredEdit).collect();
    let verb_of = |case: &VerbCase| {
        let names = verbs.iter().flat_map(|verb| &verb.names);
        names.filter(|name| format!("{} ", case.command).starts_with(&format!("{name} "))).max_by_key(|name| name.len())
    };
    let covered: Vec<&str> = all().iter().filter_map(verb_of).copied().chain(NOT_SIMULATED).collect();
    let missing: Vec<_> = verbs
        .iter()
        .filter(|verb| !verb.names.iter().any(|name| covered.contains(name)))
        .map(|verb| &verb.names)
        .collect();
    assert!(missing.is_empty(), "verbs without a case: {missing:?}");
}
