//! What can happen in a play.

use std::time::Duration;

use hatui_app::session::actions::Stage;
use hatui_base::wire::{Argv, RunId};
use hatui_sim::{Fault, FaultTarget, Sim};
use hatui_test_harness::random_cib::Rng;

use super::play::Play;
use super::truth::{HungTool, STATUS_TOOL, VOTES_TOOL};
use crate::support::key_session::stage;

#[derive(Debug, Clone, Copy)]
pub(super) enum Mishap {
    PowerCut(usize),
    Freeze(usize),
    StackStops(usize),
    Split,
    Crash(&'static str),
    /// These three are somebody else's commands.
    Standby(usize),
    Ban {
        service: &'static str,
        node: usize,
    },
    Clear {
        service: &'static str,
    },
    /// These three are actions of the open monitor.
    OwnMove {
        service: &'static str,
        node: usize,
    },
    OwnPromotion(usize),
    OwnFencing(usize),
    DrbdLinkCut,
    Slow {
        resource: &'static str,
        task: &'static str,
        seconds: u64,
    },
    ToolHangs {
        node: usize,
        tool: &'static str,
    },
    LoginHangs(usize),
    AllLoginsHang,
    RecordsMissing(usize),
}

const TOOLS: [&str; 2] = [STATUS_TOOL, VOTES_TOOL];

impl Mishap {
    pub(super) fn draw(rng: &mut Rng, play: &Play) -> Self {
        let node = rng.below(play.nodes.len());
        let services: &[(&str, &str)] = match play.setting.scenario {
            "two-nodes" => &[("web", "web-app"), ("web", "web-ip")],
            _ => &[("nfs", "nfs-server"), ("batch", "batch"), ("db-ip", "db-ip")],
        };
        let (service, resource) = services[rng.below(services.len())];
        match rng.below(20) {
            0 | 1 => Self::PowerCut(node),
            2 => Self::Freeze(node),
            3 => Self::StackStops(node),
            4 => Self::Split,
            5..=7 => Self::Crash(resource),
            8 => Self::Standby(node),
            9 | 10 => Self::Ban { service, node },
            11 => Self::Clear { service },
            12 if !play.setting.has_sudo_rules => Self::OwnMove { service, node },
            12..=14 => {
                Self::Slow { resource, task: ["stop", "start"][rng.below(2)], seconds: 4 + rng.below(24) as u64 }
            }
            15 | 16 => Self::ToolHangs { node, tool: TOOLS[rng.below(2)] },
            17 => Self::LoginHangs(node),
            18 => Self::AllLoginsHang,
            _ => Self::RecordsMissing(node),
        }
    }
}

impl Play {
    pub(super) fn inject(&self, what: FaultTarget, repairs: bool) {
        self.open.demo.with_sim(|sim| sim.inject(&Fault { what, repairs }));
    }

    /// Runs a command on the first node that takes it.
    fn run_by_hand(&mut self, words: &[&str]) {
        let now = self.truth.now();
        let is_able = |node: &usize| now.nodes[*node].runs_pacemaker && now.nodes[*node].answers_ssh;
        let Some(node) = (0..self.nodes.len()).find(is_able) else { return };
        self.commands_by_hand += 1;
        let run = RunId(u64::MAX - self.commands_by_hand);
        let is_hung = self.hung_logins.contains(&node);
        self.open.demo.with_sim(|sim| {
            sim.hang_login(node, false);
            sim.start(run, &self.nodes[node], &Argv::new(words[0]).args(words[1..].iter().copied()));
            sim.hang_login(node, is_hung);
        });
    }

    fn set_standby(&mut self, node: usize, value: &str) {
        let name = self.nodes[node].clone();
        self.run_by_hand(&["crm_attribute", "--node", name.as_str(), "--name", "standby", "--update", value]);
    }

    fn clear_bans(&mut self, service: &str) {
        for node in self.nodes.clone() {
            let ban = format!("<rsc_location id='cli-ban-{service}-on-{node}'/>");
            self.run_by_hand(&["cibadmin", "--delete", "--xml-text", &ban]);
        }
    }

    fn with_sim(&self, change: impl FnOnce(&mut Sim)) {
        self.open.demo.with_sim(change);
    }

    pub(super) async fn cause(&mut self, mishap: Mishap) {
        self.story.push((self.open.clock.now(), mishap));
        match mishap {
            Mishap::PowerCut(node) => self.inject(FaultTarget::Power(node), false),
            Mishap::Freeze(node) => self.inject(FaultTarget::Hang(node), false),
            Mishap::StackStops(node) => self.inject(FaultTarget::Stack(node), false),
            Mishap::Split => self.inject(FaultTarget::Split, false),
            Mishap::Crash(resource) => self.inject(FaultTarget::Resource(resource.to_owned()), false),
            Mishap::Standby(node) => self.set_standby(node, "on"),
            Mishap::Ban { service, node } => {
                let name = self.nodes[node].clone();
                self.run_by_hand(&["crm_resource", "--ban", "-r", service, "-N", name.as_str()]);
            }
            Mishap::Clear { service } => self.clear_bans(service),
            Mishap::OwnMove { service, node } => self.act(&format!("resource move {service}"), node).await,
            Mishap::OwnPromotion(node) => self.act("resource promote store-clone", node).await,
            Mishap::OwnFencing(node) => self.act("node fence", node).await,
            Mishap::DrbdLinkCut => self.with_sim(|sim| sim.cut_replication_link(0)),
            Mishap::Slow { resource, task, seconds } => {
                self.with_sim(|sim| sim.slow_down_operation(resource, task, Duration::from_secs(seconds)));
            }
            Mishap::ToolHangs { node, tool } => {
                self.hung_tools.push(HungTool { node, tool });
                self.with_sim(|sim| sim.hang_tool(node, tool, true));
            }
            Mishap::LoginHangs(node) => self.hang_login(node),
            Mishap::AllLoginsHang => (0..self.nodes.len()).for_each(|node| self.hang_login(node)),
            Mishap::RecordsMissing(node) => self.with_sim(|sim| sim.hide_records(node, true)),
        }
        self.note_truth();
    }

    fn hang_login(&mut self, node: usize) {
        self.hung_logins.push(node);
        self.with_sim(|sim| sim.hang_login(node, true));
    }

    pub(super) fn resume_logins(&mut self) {
        for node in core::mem::take(&mut self.hung_logins) {
            self.with_sim(|sim| sim.hang_login(node, false));
        }
    }

    async fn act(&mut self, action: &str, node: usize) {
        if self.preview(&format!("{action} {}", self.nodes[node])).await {
            let Some(Stage::Ready { plan, .. }) = stage(&self.open.app) else { return };
            let name = plan.confirmation.name.clone();
            for effect in self.open.app.session.confirm_action(&name, true) {
                self.open.perform(effect);
            }
        }
    }

    /// Undoes each mishap but the missing records, and waits for a quiet cluster.
    pub(super) async fn repair(&mut self) {
        self.hung_tools.clear();
        self.resume_logins();
        let mishaps: Vec<Mishap> = self.story.iter().map(|(_, mishap)| *mishap).collect();
        for node in 0..self.nodes.len() {
            self.inject(FaultTarget::Hang(node), true);
        }
        for mishap in &mishaps {
            match *mishap {
                Mishap::Split => self.inject(FaultTarget::Split, true),
                Mishap::ToolHangs { node, tool } => self.with_sim(|sim| sim.hang_tool(node, tool, false)),
                Mishap::Slow { resource, task, .. } => {
                    self.with_sim(|sim| sim.slow_down_operation(resource, task, Duration::ZERO));
                }
                _ => {}
            }
        }
        for round in 0..120 {
            for node in 0..self.nodes.len() {
                let truth = &self.truth.now().nodes[node];
                if !truth.is_powered {
                    self.inject(FaultTarget::Power(node), true);
                } else if truth.answers_ssh && !truth.runs_corosync && round % 10 == 0 {
                    self.inject(FaultTarget::Stack(node), true);
                }
            }
            for mishap in mishaps.iter().filter(|_| round % 20 == 0) {
                match *mishap {
                    Mishap::Standby(node) => self.set_standby(node, "off"),
                    Mishap::Ban { service, .. } => self.clear_bans(service),
                    _ => {}
                }
            }
            self.watch_ms(1_000).await;
            let has_all_data = self.open.app.session.live().state().nodes.iter().all(|row| row.sight.is_fresh());
            if has_all_data && self.truth.is_quiet_for(Duration::from_secs(11)) {
                return;
            }
        }
    }
}
