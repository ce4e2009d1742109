//! `hatui::runtime` of release 0.1.0.

use super::*;

#[rustfmt::skip]
async fn release_0_1() {
    { use runtime as _; }
    { use runtime::backoff as _; }
    let _: Duration = runtime::backoff::pause(any::<u32>(), any::<f64>());
    let _: Duration = runtime::backoff::REFUSED;
    { use runtime::clock as _; }
    { use runtime::clock::Clock as _; }
    let _: i32 = runtime::clock::utc_offset_seconds();
    { use runtime::deeds as _; }
    let _: Result<Option<app::Event>, Box<app::Effect>> = runtime::deeds::perform(any::<app::Effect>(), any::<&mut runtime::Crew>(), any::<&runtime::state::State>());
    { use runtime::input as _; }
    let _: Option<app::Event> = runtime::input::event(any::<&crossterm::event::Event>(), any::<&app::App>(), any::<&ui::Look>());
    let _: Option<app::Key> = runtime::input::key(any::<&crossterm::event::Event>());
    { use runtime::interrupts as _; }
    { use runtime::interrupts::Interrupts as _; }
    let _: std::io::Result<runtime::interrupts::Interrupts> = runtime::interrupts::Interrupts::listen();
    let _: runtime::interrupts::Interrupt = runtime::interrupts::Interrupts::next(any::<&mut runtime::interrupts::Interrupts>()).await;
    { use runtime::interrupts::Interrupt as _; }
    let _ = runtime::interrupts::Interrupt::Key;
    let _ = runtime::interrupts::Interrupt::End;
    let _ = runtime::interrupts::Interrupt::Gone;
    { use runtime::keeper as _; }
    let _: usize = runtime::keeper::CONNECTING;
    { use runtime::keeper::Watched as _; }
    let _: wire::NodeKey = any::<runtime::keeper::Watched>().key;
    let _: transport::Transport = any::<runtime::keeper::Watched>().transport;
    let _: observe::FeedOptions = any::<runtime::keeper::Watched>().options;
    { use runtime::keeper::Order as _; }
    let _ = runtime::keeper::Order::Run(any::<runtime::runs::Ask>());
    let _ = runtime::keeper::Order::Pace(any::<bool>());
    let _: () = runtime::keeper::Order::refuse(any::<runtime::keeper::Order>(), any::<&str>());
    { use runtime::keeper::Events as _; }
    let _: () = runtime::keeper::keep(any::<runtime::keeper::Watched>(), any::<runtime::keeper::Events>(), any::<tokio::sync::mpsc::Receiver<runtime::keeper::Order>>(), any::<tokio::sync::watch::Receiver<bool>>(), any::<Arc<tokio::sync::Semaphore>>(), any::<runtime::Clock>()).await;
    { use runtime::log_file as _; }
    let _: Result<(), error::UserError> = runtime::log_file::start(any::<&Path>());
    { use runtime::once as _; }
    let _: () = runtime::once::gather(any::<&mut app::App>(), any::<&mut tokio::sync::mpsc::Receiver<app::Event>>(), any::<runtime::Clock>(), any::<Duration>(), any::<fn(app::Effect) -> Option<app::Event>>()).await;
    { use runtime::runs as _; }
    { use runtime::runs::Ask as _; }
    let _: wire::Argv = any::<runtime::runs::Ask>().argv;
    let _: transport::Lane = any::<runtime::runs::Ask>().lane;
    let _: Duration = any::<runtime::runs::Ask>().limit;
    let _: tokio::time::Instant = any::<runtime::runs::Ask>().asked;
    let _: tokio::sync::oneshot::Sender<transport::Finished> = any::<runtime::runs::Ask>().answer;
    let _: () = runtime::runs::Ask::refuse(any::<runtime::runs::Ask>(), any::<&str>());
    { use runtime::select as _; }
    { use runtime::select::Selection as _; }
    let _: Option<String> = any::<runtime::select::Selection>().title;
    let _: Vec<runtime::keeper::Watched> = any::<runtime::select::Selection>().nodes;
    let _: bool = any::<runtime::select::Selection>().read_only;
    let _: Option<Arc<transport::SshOptions>> = any::<runtime::select::Selection>().ssh;
    let _: Option<String> = any::<runtime::select::Selection>().host;
    { use runtime::select::Places as _; }
    let _: Option<PathBuf> = any::<runtime::select::Places>().home;
    let _: Option<PathBuf> = any::<runtime::select::Places>().xdg_runtime;
    let _: Option<PathBuf> = any::<runtime::select::Places>().clusters_file;
    let _: Option<String> = any::<runtime::select::Places>().host;
    let _: Result<runtime::select::Selection, error::UserError> = runtime::select::select(any::<&cli::Options>(), any::<&config::Config>(), any::<&runtime::select::Places>()).await;
    let _: Result<config::Config, error::UserError> = runtime::select::read_config(any::<Option<&Path>>(), any::<&runtime::select::Places>());
    { use runtime::state as _; }
    { use runtime::state::Written as _; }
    let _: Result<(), String> = runtime::state::Written::wait(any::<runtime::state::Written>()).await;
    { use runtime::state::State as _; }
    let _: runtime::state::Written = runtime::state::State::write(any::<&runtime::state::State>(), any::<&str>(), any::<fn(&runtime::state::State) -> std::io::Result<()>>());
    let _: Option<app::Event> = runtime::state::State::past(any::<&runtime::state::State>()).await;
    let _: () = runtime::state::State::finish(any::<&runtime::state::State>()).await;
    let _: runtime::state::State = runtime::state::State::nowhere();
    let _: std::io::Result<runtime::state::State> = runtime::state::State::within(any::<&Path>(), any::<&str>(), any::<&str>());
    let _: String = runtime::state::State::place(any::<&runtime::state::State>());
    let _: Option<app::Event> = runtime::state::State::read(any::<&runtime::state::State>());
    let _: std::io::Result<()> = runtime::state::State::remember(any::<&runtime::state::State>(), any::<&action::JournalEntry>());
    let _: std::io::Result<()> = runtime::state::State::forget(any::<&runtime::state::State>(), any::<&action::JournalEntry>());
    let _: std::io::Result<()> = runtime::state::State::audit(any::<&runtime::state::State>(), any::<&app::Audit>());
    let _: std::io::Result<()> = runtime::state::State::keep_time(any::<&runtime::state::State>(), any::<&app::PastTime>());
    { use runtime::terminal as _; }
    { use runtime::terminal::Guard as _; }
    let _: std::mem::ManuallyDrop<ratatui::Terminal<ratatui::backend::CrosstermBackend<std::io::Stdout>>> = any::<runtime::terminal::Guard>().terminal;
    let _: std::io::Result<runtime::terminal::Guard> = runtime::terminal::Guard::take(any::<bool>());
    let _: std::io::Result<()> = runtime::terminal::Guard::suspend(any::<&mut runtime::terminal::Guard>());
    let _: std::io::Result<()> = runtime::terminal::Guard::copy(any::<&mut runtime::terminal::Guard>(), any::<&str>());
    let _: std::io::Result<()> = runtime::terminal::Guard::clear(any::<&mut runtime::terminal::Guard>());
    let _: () = runtime::terminal::give_back();
    let _: () = runtime::terminal::install_panic_hook(any::<fn(String)>());
    { use runtime::Clock as _; }
    let _: runtime::Clock = runtime::Clock::start();
    let _: runtime::Clock = runtime::Clock::starting_at(any::<wire::Stamp>());
    let _: runtime::Clock = runtime::Clock::faster(any::<runtime::Clock>(), any::<u32>());
    let _: Duration = runtime::Clock::real(any::<&runtime::Clock>(), any::<Duration>());
    let _: wire::Stamp = runtime::Clock::now(any::<&runtime::Clock>());
    { use runtime::Crew as _; }
    let _: (runtime::Crew, tokio::sync::mpsc::Sender<app::Event>, tokio::sync::mpsc::Receiver<app::Event>) = runtime::Crew::start(any::<Vec<runtime::keeper::Watched>>(), any::<runtime::Clock>());
    let _: runtime::Crew = runtime::Crew::reaching(any::<runtime::Crew>(), any::<Option<String>>(), any::<Option<Arc<transport::SshOptions>>>());
    let _: bool = runtime::Crew::watch(any::<&mut runtime::Crew>(), any::<&wire::NodeKey>());
    let _: () = runtime::Crew::order(any::<&runtime::Crew>(), any::<&wire::NodeKey>(), any::<runtime::keeper::Order>());
    let _: () = runtime::Crew::run(any::<&runtime::Crew>(), any::<wire::RunId>(), any::<&wire::NodeKey>(), any::<app::Job>(), any::<Duration>(), any::<bool>(), any::<Option<runtime::state::Written>>());
    let _: tokio::sync::oneshot::Receiver<transport::Finished> = runtime::Crew::start_run(any::<&runtime::Crew>(), any::<&wire::NodeKey>(), any::<wire::Argv>(), any::<transport::Lane>(), any::<Duration>());
    let _: () = runtime::Crew::dismiss(any::<&runtime::Crew>(), any::<&wire::NodeKey>());
    let _: () = runtime::Crew::stop(any::<runtime::Crew>(), any::<tokio::sync::mpsc::Receiver<app::Event>>()).await;
    { use runtime::Environment as _; }
    let _: bool = any::<runtime::Environment>().no_color;
    let _: String = any::<runtime::Environment>().term;
    let _: String = any::<runtime::Environment>().colorterm;
    let _: String = any::<runtime::Environment>().locale;
    let _: String = any::<runtime::Environment>().background;
    let _: bool = runtime::Environment::is_utf8(any::<&runtime::Environment>());
    let _: ui::Look = runtime::look_of(any::<cli::ThemeChoice>(), any::<bool>(), any::<&runtime::Environment>(), any::<i32>());
    { use runtime::Session as _; }
    let _: app::App = any::<runtime::Session>().app;
    let _: runtime::Crew = any::<runtime::Session>().crew;
    let _: tokio::sync::mpsc::Receiver<app::Event> = any::<runtime::Session>().seen;
    let _: Option<transport::SimulatedCluster> = any::<runtime::Session>().demo;
    let _: ui::Look = any::<runtime::Session>().look;
    let _: runtime::Clock = any::<runtime::Session>().clock;
    let _: bool = any::<runtime::Session>().mouse;
    let _: runtime::state::State = any::<runtime::Session>().state;
    let _: std::io::Result<()> = runtime::run(any::<runtime::Session>()).await;
    let _: Vec<app::FaultOffer> = runtime::fault_offers(any::<&[sim::FaultOffer]>());
}
