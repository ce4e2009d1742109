//! A program that acts on a simulated cluster through released items alone.

use std::time::Duration;

use hatui::action::{self, ActionPlan, Execution, Intent, Outcome, Preview};
use hatui::app::{App, ClusterKind, Effect, Event, Key, NodeJob, Stage};
use hatui::observe::FeedOptions;
use hatui::runtime::node_task::MonitoredNode;
use hatui::runtime::state::StateDir;
use hatui::runtime::{Clock, NodePool, effects, once};
use hatui::sim::{Scenario, Sim};
use hatui::transport::{SimulatedCluster, Transport};
use hatui::wire::{RunId, Stamp};
use tokio::sync::mpsc::Receiver;
use tokio::time::timeout;

const LIMIT: Duration = Duration::from_mins(2);

struct Program {
    app: App,
    pool: NodePool,
    events: Receiver<Event>,
    clock: Clock,
    /// The standard output of the commands that have ended.
    outputs: Vec<(RunId, Vec<u8>)>,
}

impl Program {
    async fn start(scenario: &Scenario) -> Self {
        let clock = Clock::starting_at(Stamp::from_secs(1_767_621_600));
        let demo = SimulatedCluster::new(Sim::new(scenario, 7, clock.now()), move || clock.now());
        let nodes = demo.nodes().into_iter().map(|key| MonitoredNode {
            transport: Transport::Simulated(demo.clone(), key.clone()),
            key,
            options: FeedOptions::default(),
        });
        let (mut pool, _, mut events) = NodePool::start(nodes.collect(), clock);
        let mut app = App::new(ClusterKind::Simulated("own".to_owned()), None, &demo.nodes(), clock.now());

        let state = StateDir::nowhere();
        once::gather(&mut app, &mut events, clock, LIMIT, |effect| {
            effects::perform(effect, &mut pool, &state).unwrap()
        })
        .await;
        Self { app, pool, events, clock, outputs: Vec::new() }
    }

    fn perform(&mut self, effects: Vec<Effect>) {
        for effect in effects {
            assert_eq!(effects::perform(effect, &mut self.pool, &StateDir::nowhere()), Ok(None));
        }
    }

    fn update(&mut self, event: Event) {
        if let Event::Ran { run, stdout, .. } = &event {
            self.outputs.push((*run, stdout.clone()));
        }
        let effects = self.app.update(event, self.clock.now());
        self.perform(effects);
    }

    fn stage(&self) -> Option<&Stage> {
        self.app.actions().current().map(|current| &current.stage)
    }

    async fn until(&mut self, is_so: impl Fn(&Self) -> bool) {
        let start = self.clock.now();
        while !is_so(self) {
            assert!(self.clock.now().since(start) < LIMIT, "{:?}", self.stage());
            let event = timeout(Duration::from_millis(500), self.events.recv()).await;
            self.update(event.map_or(Event::Tick, Option::unwrap));
        }
    }

    async fn previewed(&mut self) -> (ActionPlan, Preview) {
        self.until(|program| matches!(program.stage(), Some(Stage::Ready { .. }))).await;
        let Some(Stage::Ready { plan, preview }) = self.stage() else { unreachable!() };
        ((**plan).clone(), (**preview).clone())
    }

    async fn confirm(&mut self, plan: &ActionPlan) -> Outcome {
        let effects = self.app.confirm_with(&plan.confirmation.name, true);
        self.perform(effects);
        assert_eq!(self.stage().filter(|stage| stage.is_running()).and_then(Stage::plan).unwrap().title, plan.title);

        self.until(|program| matches!(program.stage(), Some(Stage::Over { .. }))).await;
        let Some(Stage::Over { verdict, .. }) = self.stage() else { unreachable!() };
        verdict.outcome.clone()
    }
}

#[tokio::test(start_paused = true)]
async fn a_program_moves_a_service() {
    let mut program = Program::start(&Scenario::named("two-nodes").unwrap()).await;
    let intent = action::parse("resource move web ha-node-2", program.app.situation()).unwrap();
    assert_eq!(intent, Intent::Move { resource: "web".into(), to: "ha-node-2".into(), keep: false });

    let effects = program.app.plan_action(&intent);
    program.perform(effects);
    let (plan, preview) = program.previewed().await;
    let situation = program.app.situation();
    let own_plan = action::plan(&intent, situation).unwrap().previewed(&preview, situation);
    assert_eq!((&own_plan.intent, &own_plan.remarks), (&plan.intent, &plan.remarks));
    assert_eq!(*Execution::start(plan.clone(), &preview, situation).0.plan(), plan);

    assert_eq!(program.confirm(&plan).await, Outcome::Done);
    assert!(action::plan(&intent, program.app.situation()).unwrap_err().is_needless());
    let unknown = action::plan(&Intent::Stop("wbe".into()), program.app.situation()).unwrap_err();
    assert!(!unknown.is_needless() && unknown.no_such_name().is_some(), "{unknown}");
    program.pool.stop(program.events).await;
}

#[tokio::test(start_paused = true)]
async fn a_program_changes_the_configuration() {
    let mut program = Program::start(&Scenario::named("two-nodes").unwrap()).await;
    for key in ":resource meta web resource-stickiness=77".chars().map(Key::Char).chain([Key::Enter]) {
        program.update(Event::Key(key));
    }

    let (plan, _) = program.previewed().await;
    assert_eq!(plan.intent, Intent::Clear(Vec::new()));
    assert_eq!(program.confirm(&plan).await, Outcome::Done);
    assert!(whole_cib(&mut program).await.contains(r#"name="resource-stickiness" value="77""#));
}

#[tokio::test(start_paused = true)]
async fn a_program_gets_the_whole_cib_without_secrets() {
    let database = r#"<primitive id="shop" class="ocf" provider="heartbeat" type="Dummy"><instance_attributes id="shop-a">
        <nvpair id="shop-p" name="password" value="hunter2"/></instance_attributes></primitive></resources>"#;
    let scenario =
        include_str!("../../crates/sim/src/sim/scenarios/three-nodes.toml").replace("</resources>", database);
    let cib = whole_cib(&mut Program::start(&Scenario::from_toml(&scenario).unwrap()).await).await;
    assert!(cib.contains("shop-p") && !cib.contains("hunter2"), "{cib}");
}

async fn whole_cib(program: &mut Program) -> String {
    let run = RunId(u64::MAX);
    let node = program.app.live().views().keys().next().unwrap();
    program.pool.run(run, node, NodeJob::Ask(action::native::whole_cib()), LIMIT, false, None);
    program.until(|program| program.outputs.last().is_some_and(|(ended, _)| *ended == run)).await;
    String::from_utf8(program.outputs.pop().unwrap().1).unwrap()
}
