//! The menu that stops and starts the cluster. It needs no cluster status.

use crate::action::intent::Intent;
use crate::app::App;
use crate::model::tools::outage::stored::STOP_MARK;
use crate::model::tools::outage::survival::{BOOT_OPTION, SURVIVAL_OPTION};
use crate::session::actions::Offer;
use crate::situation::{ResyncAtStop, StackTask};

impl App {
    /// What starts something comes first.
    pub(super) fn stack_offers(&self) -> Vec<Offer> {
        let cluster = self.session.live();
        let nodes: Vec<_> = cluster.connected().collect();
        let stopped: Vec<_> = nodes.iter().filter(|(_, view)| view.runs_pacemaker() == Some(false)).collect();
        let running: Vec<_> = nodes.iter().filter(|(_, view)| view.runs_corosync() != Some(false)).collect();
        let is_serving = self.session.situation().services_down().is_some_and(|down| down.is_empty());
        let mut offers = Vec::new();
        let mut offer = |task, doc: &str| {
            let intent = Intent::Stack(task);
            let is_for_several = matches!(intent, Intent::Stack(StackTask::Survive(_))) && nodes.len() > 1;
            let title =
                if is_for_several { "run the cluster on the nodes that are left".to_owned() } else { intent.title() };
            offers.push(Offer { label: title, intent, doc: doc.to_owned() });
        };
        if !stopped.is_empty()
            || !is_serving
            || [BOOT_OPTION, STOP_MARK, SURVIVAL_OPTION].iter().any(|name| cluster.option(name).is_some())
        {
            offer(StackTask::Start(Vec::new()), "with the newest copy, and without a fencing");
        }
        for (node, _) in stopped.iter().filter(|_| stopped.len() < nodes.len()) {
            offer(StackTask::Start(vec![(*node).clone()]), "it joins the cluster");
        }
        let has_absent = nodes.len() == 1 || nodes.len() < cluster.state().nodes.len().max(cluster.views().len());
        if let Some((node, _)) = nodes.first().filter(|_| has_absent && !is_serving) {
            offer(StackTask::Survive((*node).clone()), "only if the other nodes are dead");
        }
        for (node, _) in &running {
            offer(StackTask::Stop((*node).clone()), "its services move if another node can run them");
        }
        if !running.is_empty() {
            offer(StackTask::StopAll(ResyncAtStop::Await), "services first; then it is safe to power off");
            if cluster.state().replicas.iter().any(|replica| replica.resyncs().next().is_some()) {
                offer(StackTask::StopAll(ResyncAtStop::Interrupt), "without waiting for the resync");
            }
        }
        offers
    }
}
