//! `hatui::app` of release 0.1.0.

use super::*;

#[rustfmt::skip]
async fn release_0_1() {
    { use app as _; }
    { use app::ascii as _; }
    let _: char = app::ascii::to_ascii(any::<char>());
    { use app::clock as _; }
    let _: String = app::clock::time(any::<wire::Stamp>(), any::<i32>());
    let _: String = app::clock::date(any::<wire::Stamp>(), any::<i32>());
    let _: String = app::clock::moment(any::<wire::Stamp>(), any::<wire::Stamp>(), any::<i32>());
    let _: String = app::clock::zone(any::<i32>());
    let _: String = app::clock::rfc3339(any::<wire::Stamp>());
    let _: String = app::clock::span(any::<Duration>());
    { use app::Acts as _; }
    let _: Option<&app::Current> = app::Acts::current(any::<&app::Acts>());
    let _: &action::Stopwatch = app::Acts::stopwatch(any::<&app::Acts>());
    { use app::Aside as _; }
    let _: app::Tone = any::<app::Aside>().tone;
    let _: String = any::<app::Aside>().title;
    let _: String = any::<app::Aside>().words;
    let _: Option<wire::Stamp> = any::<app::Aside>().since;
    { use app::Audit as _; }
    let _: wire::Stamp = any::<app::Audit>().at;
    let _: String = any::<app::Audit>().cluster;
    let _: wire::NodeKey = any::<app::Audit>().node;
    let _: wire::Argv = any::<app::Audit>().argv;
    let _: Option<wire::Exit> = any::<app::Audit>().exit;
    let _: model::Text = any::<app::Audit>().stderr;
    let _: Duration = any::<app::Audit>().took;
    let _: String = any::<app::Audit>().plan;
    let _: String = any::<app::Audit>().title;
    { use app::Current as _; }
    let _: app::Stage = any::<app::Current>().stage;
    let _: app::LineEdit = any::<app::Current>().typed;
    let _: bool = any::<app::Current>().stated;
    let _: bool = any::<app::Current>().chosen;
    let _: Option<model::Text> = any::<app::Current>().refreshed;
    { use app::Offer as _; }
    let _: action::Intent = any::<app::Offer>().intent;
    let _: String = any::<app::Offer>().words;
    let _: String = any::<app::Offer>().doc;
    { use app::PastTime as _; }
    let _: String = any::<app::PastTime>().cluster;
    let _: u64 = any::<app::PastTime>().at;
    let _: String = any::<app::PastTime>().title;
    let _: String = any::<app::PastTime>().kind;
    let _: u64 = any::<app::PastTime>().took_ms;
    let _: Option<action::Downtime> = any::<app::PastTime>().down;
    let _: Option<String> = any::<app::PastTime>().service;
    let _: bool = any::<app::PastTime>().still_down;
    let _: Option<String> = any::<app::PastTime>().outcome;
    let _: Vec<(String, u64)> = any::<app::PastTime>().phases;
    let _: bool = app::PastTime::is_same(any::<&app::PastTime>(), any::<&app::PastTime>());
    let _: bool = app::PastTime::is_measure(any::<&app::PastTime>());
    let _: app::PastTime = app::PastTime::of(any::<&str>(), any::<&str>(), any::<&action::Course>());
    { use app::Stage as _; }
    let _ = app::Stage::Refused { intent: any::<Box<action::Intent>>(), refusal: any::<action::Refusal>() };
    let _ = app::Stage::Previewing { plan: any::<Box<action::Plan>>(), since: any::<wire::Stamp>() };
    let _ = app::Stage::Ready { plan: any::<Box<action::Plan>>(), preview: any::<Box<action::Preview>>() };
    let _ = app::Stage::Running { execution: any::<Box<action::Execution>>(), preview: any::<Box<action::Preview>>() };
    let _ = app::Stage::Over { plan: any::<Box<action::Plan>>(), verdict: any::<action::Verdict>(), course: any::<Option<action::Course>>() };
    let _: Option<&action::Plan> = app::Stage::plan(any::<&app::Stage>());
    let _: bool = app::Stage::is_running(any::<&app::Stage>());
    let _: &[app::Entry] = app::COMMANDS;
    { use app::Command as _; }
    let _ = app::Command::Focus(any::<app::Pane>());
    let _ = app::Command::NextPane;
    let _ = app::Command::PreviousPane;
    let _ = app::Command::Up;
    let _ = app::Command::Down;
    let _ = app::Command::Left;
    let _ = app::Command::Right;
    let _ = app::Command::PageUp;
    let _ = app::Command::PageDown;
    let _ = app::Command::First;
    let _ = app::Command::Last;
    let _ = app::Command::Open;
    let _ = app::Command::Back;
    let _ = app::Command::Zoom;
    let _ = app::Command::Filter;
    let _ = app::Command::NextMatch;
    let _ = app::Command::PreviousMatch;
    let _ = app::Command::Palette;
    let _ = app::Command::Help;
    let _ = app::Command::Mark;
    let _ = app::Command::Pause;
    let _ = app::Command::Raw;
    let _ = app::Command::CommandLog;
    let _ = app::Command::Copy;
    let _ = app::Command::Why;
    let _ = app::Command::PerNode;
    let _ = app::Command::Logs;
    let _ = app::Command::Events;
    let _ = app::Command::Failover;
    let _ = app::Command::Promote;
    let _ = app::Command::Fence;
    let _ = app::Command::Standby;
    let _ = app::Command::Maintenance;
    let _ = app::Command::Cleanup;
    let _ = app::Command::StartStop;
    let _ = app::Command::Unmove;
    let _ = app::Command::Drbd;
    let _ = app::Command::Compare;
    let _ = app::Command::Action;
    let _ = app::Command::Times;
    let _ = app::Command::Matrix;
    let _ = app::Command::Reboots;
    let _ = app::Command::Fencing;
    let _ = app::Command::Rolling;
    let _ = app::Command::LeftOver;
    let _ = app::Command::Faults;
    let _ = app::Command::Redraw;
    let _ = app::Command::Suspend;
    let _ = app::Command::Quit;
    let _: Option<&app::Entry> = app::Command::entry(any::<app::Command>());
    let _: Option<app::Command> = app::Command::of_key(any::<app::Key>());
    let _: Option<app::Command> = app::Command::of_word(any::<&str>());
    { use app::Entry as _; }
    let _: app::Command = any::<app::Entry>().command;
    let _: &[app::Key] = any::<app::Entry>().keys;
    let _: &str = any::<app::Entry>().word;
    let _: &str = any::<app::Entry>().doc;
    let _: app::Group = any::<app::Entry>().group;
    let _: &str = any::<app::Entry>().footer;
    { use app::Group as _; }
    let _ = app::Group::Act;
    let _ = app::Group::Look;
    let _ = app::Group::Move;
    let _ = app::Group::Program;
    let _: [app::Group; 4] = app::Group::ALL;
    let _: &str = app::Group::word(any::<app::Group>());
    let _: Option<app::Group> = app::Group::named(any::<&str>());
    { use app::CommandLine as _; }
    let _: wire::NodeKey = any::<app::CommandLine>().node;
    let _: model::Text = any::<app::CommandLine>().words;
    let _: Option<(wire::Exit, Duration)> = any::<app::CommandLine>().ended;
    { use app::Effect as _; }
    let _ = app::Effect::Quit;
    let _ = app::Effect::Suspend;
    let _ = app::Effect::Redraw;
    let _ = app::Effect::Copy(any::<String>());
    let _ = app::Effect::Run { run: any::<wire::RunId>(), node: any::<wire::NodeKey>(), job: any::<app::Job>(), deadline: any::<Duration>(), for_action: any::<bool>(), first: any::<Option<action::JournalEntry>>() };
    let _ = app::Effect::Forget(any::<action::JournalEntry>());
    let _ = app::Effect::Audit(any::<app::Audit>());
    let _ = app::Effect::KeepTime(any::<app::PastTime>());
    let _ = app::Effect::Pace { node: any::<wire::NodeKey>(), headers_only: any::<bool>() };
    let _ = app::Effect::Inject(any::<char>());
    let _ = app::Effect::Watch(any::<wire::NodeKey>());
    let _ = app::Effect::Dismiss(any::<wire::NodeKey>(), any::<model::NodeName>());
    { use app::Event as _; }
    let _ = app::Event::Key(any::<app::Key>());
    let _ = app::Event::Mouse(any::<app::Mouse>());
    let _ = app::Event::Resize { columns: any::<u16>(), rows: any::<u16>() };
    let _ = app::Event::Tick;
    let _ = app::Event::Contact(any::<wire::NodeKey>(), any::<model::Contact>());
    let _ = app::Event::FeedStarted { node: any::<wire::NodeKey>(), feed: any::<model::Feed>(), nonce: any::<String>() };
    let _ = app::Event::FeedBytes { node: any::<wire::NodeKey>(), feed: any::<model::Feed>(), bytes: any::<Vec<u8>>() };
    let _ = app::Event::FeedEnded { node: any::<wire::NodeKey>(), feed: any::<model::Feed>(), exit: any::<wire::Exit>() };
    let _ = app::Event::Ran { run: any::<wire::RunId>(), exit: any::<wire::Exit>(), stdout: any::<Vec<u8>>(), stderr: any::<Vec<u8>>(), nonce: any::<Option<String>>() };
    let _ = app::Event::Past { left: any::<Vec<action::JournalEntry>>(), times: any::<Vec<app::PastTime>>() };
    let _ = app::Event::Logged(any::<app::CommandLine>());
    let _ = app::Event::Faults(any::<Vec<app::FaultOffer>>());
    let _ = app::Event::Failed(any::<model::Text>());
    let _ = app::Event::Terminate;
    { use app::FaultOffer as _; }
    let _: char = any::<app::FaultOffer>().key;
    let _: model::Text = any::<app::FaultOffer>().words;
    let _: bool = any::<app::FaultOffer>().repairs;
    { use app::Hit as _; }
    let _ = app::Hit::Pane(any::<app::Pane>(), any::<Option<usize>>());
    let _ = app::Hit::Overlay;
    let _ = app::Hit::Footer(any::<app::Command>());
    let _ = app::Hit::Nothing;
    { use app::Job as _; }
    let _ = app::Job::Ask(any::<wire::Argv>());
    let _ = app::Job::Change(any::<wire::Argv>());
    let _ = app::Job::Preview(any::<Vec<String>>());
    let _ = app::Job::Logs;
    let _ = app::Job::Copies(any::<model::DrbdName>());
    let _ = app::Job::Files(any::<Vec<String>>());
    { use app::Key as _; }
    let _ = app::Key::Char(any::<char>());
    let _ = app::Key::Ctrl(any::<char>());
    let _ = app::Key::Enter;
    let _ = app::Key::Esc;
    let _ = app::Key::Tab;
    let _ = app::Key::BackTab;
    let _ = app::Key::Backspace;
    let _ = app::Key::Delete;
    let _ = app::Key::Up;
    let _ = app::Key::Down;
    let _ = app::Key::Left;
    let _ = app::Key::Right;
    let _ = app::Key::PageUp;
    let _ = app::Key::PageDown;
    let _ = app::Key::Home;
    let _ = app::Key::End;
    let _: String = app::Key::label(any::<app::Key>());
    { use app::Mouse as _; }
    let _ = app::Mouse::Click(any::<app::Hit>());
    let _ = app::Mouse::Wheel(any::<app::Hit>(), any::<i8>());
    { use app::Asked as _; }
    let _ = app::Asked::Check;
    let _ = app::Asked::Reboots;
    let _ = app::Asked::Matrix;
    { use app::Copies as _; }
    let _: model::DrbdName = any::<app::Copies>().name;
    let _: wire::Stamp = any::<app::Copies>().since;
    let _: Vec<(model::NodeName, model::Text)> = any::<app::Copies>().missing;
    let _: BTreeMap<model::NodeName, wire::Stamp> = any::<app::Copies>().lost;
    let _: BTreeMap<model::NodeName, Option<Result<Vec<model::NewFile>, model::Text>>> = any::<app::Copies>().files;
    let _: bool = app::Copies::is_running(any::<&app::Copies>());
    { use app::Explanation as _; }
    let _: model::ResourceId = any::<app::Explanation>().resource;
    let _: Option<model::NodeName> = any::<app::Explanation>().node;
    let _: wire::Stamp = any::<app::Explanation>().since;
    let _: Option<action::why::Why> = any::<app::Explanation>().why;
    let _: Vec<model::Text> = any::<app::Explanation>().settings;
    let _: bool = app::Explanation::is_over(any::<&app::Explanation>());
    { use app::Inquiries as _; }
    let _: Option<&app::Inquiry> = app::Inquiries::of(any::<&app::Inquiries>(), any::<app::Asked>());
    let _: bool = app::Inquiries::is_over(any::<&app::Inquiries>(), any::<app::Asked>());
    { use app::Inquiry as _; }
    let _: action::whatif::Matrix = any::<app::Inquiry>().matrix;
    let _: wire::Stamp = any::<app::Inquiry>().since;
    let _: Option<model::NodeName> = any::<app::Inquiry>().node;
    { use app::Logs as _; }
    let _: app::LogsOf = any::<app::Logs>().of;
    let _: wire::Stamp = any::<app::Logs>().since;
    let _: Vec<(model::NodeName, model::LogLine)> = any::<app::Logs>().lines;
    let _: Vec<(model::NodeName, model::Text)> = any::<app::Logs>().missing;
    let _: bool = any::<app::Logs>().answered;
    let _: _ = app::Logs::waiting(any::<&app::Logs>());
    { use app::LogsOf as _; }
    let _: model::Text = any::<app::LogsOf>().name;
    { use app::LineEdit as _; }
    let _: app::LineEdit = app::LineEdit::new(any::<&str>());
    let _: &str = app::LineEdit::text(any::<&app::LineEdit>());
    let _: usize = app::LineEdit::cursor(any::<&app::LineEdit>());
    let _: app::LineEdit = app::LineEdit::masked(any::<&app::LineEdit>());
    let _: bool = app::LineEdit::press(any::<&mut app::LineEdit>(), any::<app::Key>());
    { use app::Line as _; }
    let _: Vec<(app::Tone, String)> = any::<app::Line>().0;
    let _: usize = app::Line::columns(any::<&app::Line>());
    let _: String = app::Line::words(any::<&app::Line>());
    let _: app::Line = app::Line::of(any::<app::Tone>(), any::<String>());
    let _: app::Line = app::Line::and(any::<app::Line>(), any::<app::Tone>(), any::<String>());
    { use app::Page as _; }
    let _: String = any::<app::Page>().title;
    let _: Vec<app::Line> = any::<app::Page>().lines;
    let _: usize = any::<app::Page>().fixed;
    let _: &[(&str, &str)] = any::<app::Page>().keys;
    { use app::Tone as _; }
    let _ = app::Tone::Plain;
    let _ = app::Tone::Dim;
    let _ = app::Tone::Title;
    let _ = app::Tone::Key;
    let _ = app::Tone::Good;
    let _ = app::Tone::Warn;
    let _ = app::Tone::Bad;
    let _ = app::Tone::Accent;
    let _ = app::Tone::Differs;
    let _: app::Page = app::action_to_copy(any::<&app::App>(), any::<usize>());
    let _: Option<app::Page> = app::page(any::<&app::App>(), any::<&app::Overlay>(), any::<usize>());
    { use app::Completion as _; }
    let _: String = any::<app::Completion>().words;
    let _: String = any::<app::Completion>().doc;
    let _: usize = app::OFFERED;
    let _: Vec<app::Completion> = app::completions(any::<&app::App>());
    { use app::Aim as _; }
    let _ = app::Aim::Row;
    let _ = app::Aim::Box;
    let _ = app::Aim::Action;
    let _: (u16, u16) = app::NEEDED;
    { use app::Overlay as _; }
    let _ = app::Overlay::Help { scroll: any::<usize>() };
    let _ = app::Overlay::Details { subject: any::<app::Subject>(), scroll: any::<usize>() };
    let _ = app::Overlay::Raw { node: any::<wire::NodeKey>(), which: any::<usize>(), scroll: any::<usize>() };
    let _ = app::Overlay::PerNode { scroll: any::<usize>(), only_different: any::<bool>() };
    let _ = app::Overlay::CommandLog { scroll: any::<usize>() };
    let _ = app::Overlay::Events { scroll: any::<usize>() };
    let _ = app::Overlay::Action { scroll: any::<usize>() };
    let _ = app::Overlay::Matrix { chosen: any::<usize>(), scroll: any::<usize>() };
    let _ = app::Overlay::Answer { row: any::<usize>(), scroll: any::<usize>() };
    let _ = app::Overlay::Reboots { scroll: any::<usize>() };
    let _ = app::Overlay::Fencing { scroll: any::<usize>() };
    let _ = app::Overlay::Why { scroll: any::<usize>() };
    let _ = app::Overlay::Logs { scroll: any::<usize>() };
    let _ = app::Overlay::Copies { name: any::<model::DrbdName>(), keep: any::<Option<model::NodeName>>(), scroll: any::<usize>() };
    let _ = app::Overlay::Rolling { scroll: any::<usize>() };
    let _ = app::Overlay::Times { scroll: any::<usize>() };
    let _ = app::Overlay::Choose { title: any::<String>(), offers: any::<Vec<app::Offer>>(), chosen: any::<usize>() };
    let _ = app::Overlay::Faults;
    let _ = app::Overlay::Palette { line: any::<app::LineEdit>(), offered: any::<Vec<app::Completion>>(), chosen: any::<Option<usize>>() };
    let _ = app::Overlay::FilterInput { line: any::<app::LineEdit>() };
    let _ = app::Overlay::Failure { words: any::<String>() };
    let _: bool = app::Overlay::is_filtered(any::<&app::Overlay>());
    let _: Option<&mut usize> = app::Overlay::scroll_mut(any::<&mut app::Overlay>());
    { use app::Screen as _; }
    let _: (u16, u16) = any::<app::Screen>().size;
    let _: bool = any::<app::Screen>().is_drawn;
    let _: app::Pane = any::<app::Screen>().focus;
    let _: bool = any::<app::Screen>().zoomed;
    let _: BTreeMap<app::Pane, app::Subject> = any::<app::Screen>().selected;
    let _: BTreeSet<app::Subject> = any::<app::Screen>().marked;
    let _: BTreeSet<app::ResourcePath> = any::<app::Screen>().closed;
    let _: String = any::<app::Screen>().filter;
    let _: String = any::<app::Screen>().page_filter;
    let _: Vec<app::Overlay> = any::<app::Screen>().overlays;
    let _: Option<String> = any::<app::Screen>().notice;
    let _: BTreeMap<app::Aim, wire::Stamp> = any::<app::Screen>().turned;
    let _: bool = app::Screen::is_too_small(any::<&app::Screen>());
    let _: bool = app::Screen::has_stood(any::<&app::Screen>(), any::<app::Aim>(), any::<wire::Stamp>());
    { use app::Branch as _; }
    let _ = app::Branch::Item(any::<&model::Item>());
    let _ = app::Branch::Member(any::<&model::Primitive>());
    let _: Vec<app::Branch<'_>> = <app::Branch<'_>>::children(any::<app::Branch<'_>>());
    let _: &model::ResourceId = <app::Branch<'_>>::id(any::<app::Branch<'_>>());
    let _: Option<&model::Primitive> = <app::Branch<'_>>::primitive(any::<app::Branch<'_>>());
    let _: Option<app::Branch<'_>> = <app::Branch<'_>>::at(any::<&[model::Item]>(), any::<&[usize]>());
    { use app::Pane as _; }
    let _ = app::Pane::Nodes;
    let _ = app::Pane::Resources;
    let _ = app::Pane::Replication;
    let _ = app::Pane::Quorum;
    let _ = app::Pane::Events;
    let _ = app::Pane::Findings;
    let _: [app::Pane; 6] = app::Pane::ALL;
    let _: &str = app::Pane::title(any::<app::Pane>());
    let _: char = app::Pane::number(any::<app::Pane>());
    { use app::ResourcePath as _; }
    let _: Vec<usize> = any::<app::ResourcePath>().place;
    let _: model::ResourceId = any::<app::ResourcePath>().id;
    let _: Option<(Vec<usize>, app::Branch<'_>)> = app::ResourcePath::find(any::<&app::ResourcePath>(), any::<&[model::Item]>());
    { use app::Row as _; }
    let _: app::Subject = any::<app::Row>().subject;
    let _: u16 = any::<app::Row>().depth;
    let _: Option<bool> = any::<app::Row>().open;
    { use app::Subject as _; }
    let _ = app::Subject::Node(any::<model::NodeName>());
    let _ = app::Subject::Resource(any::<app::ResourcePath>());
    let _ = app::Subject::Replica(any::<model::DrbdName>());
    let _ = app::Subject::Copy(any::<model::DrbdName>(), any::<u32>(), any::<model::NodeName>());
    let _ = app::Subject::Sync(any::<model::DrbdName>(), any::<u32>(), any::<model::NodeName>(), any::<model::NodeName>());
    let _ = app::Subject::Tie(any::<model::DrbdName>(), any::<model::NodeName>(), any::<model::NodeName>());
    let _ = app::Subject::Quorum;
    let _ = app::Subject::Partition(any::<usize>());
    let _ = app::Subject::Link(any::<u32>(), any::<model::NodeName>(), any::<model::NodeName>());
    let _ = app::Subject::Happening(any::<usize>());
    let _ = app::Subject::Finding(any::<model::FindingKey>());
    let _: Option<&model::DrbdName> = app::Subject::replica(any::<&app::Subject>());
    { use app::units as _; }
    let _: String = app::units::size(any::<u64>());
    let _: String = app::units::rate(any::<u64>());
    let _: String = app::units::latency(any::<u32>());
    let _: String = app::units::percent(any::<u16>());
    let _: String = app::units::whole(any::<u64>());
    let _: String = app::units::span(any::<Duration>(), any::<u64>());
    let _: [&str; 8] = app::units::STEPS;
    let _: String = app::units::sparkline(any::<&[u64]>(), any::<usize>(), any::<u64>());
    let _: u64 = app::units::millis(any::<Duration>());
    let _: String = app::units::count(any::<usize>(), any::<&str>());
    let _: String = app::units::joined(any::<Vec<u8>>(), any::<&str>());
    let _: String = app::units::list(any::<&[&str]>());
    { use app::Source as _; }
    let _ = app::Source::Real;
    let _ = app::Source::Simulated(any::<String>());
    { use app::App as _; }
    let _: Option<app::Aside> = app::App::aside(any::<&app::App>());
    let _: Vec<String> = app::App::parting(any::<&app::App>());
    let _: Option<String> = app::App::target(any::<&app::App>());
    let _: Vec<app::Offer> = app::App::offers(any::<&app::App>(), any::<app::Command>());
    let _: bool = app::App::is_offered(any::<&app::App>(), any::<app::Command>());
    let _: _ = app::App::times(any::<&app::App>());
    let _: Option<&app::PastTime> = app::App::last_like(any::<&app::App>(), any::<&action::Intent>());
    let _: Option<action::Downtime> = app::App::last_downtime(any::<&app::App>(), any::<&[model::ResourceId]>());
    let _: String = app::App::headline(any::<&app::App>());
    let _: Option<String> = app::App::planned_downtime(any::<&app::App>());
    let _: &app::Acts = app::App::acts(any::<&app::App>());
    let _: Vec<app::Effect> = app::App::intend(any::<&mut app::App>(), any::<&action::Intent>());
    let _: Vec<app::Effect> = app::App::confirm_with(any::<&mut app::App>(), any::<&str>(), any::<bool>());
    let _: Vec<&action::JournalEntry> = app::App::left_behind(any::<&app::App>());
    let _: action::Situation<'_> = app::App::situation(any::<&app::App>());
    let _: Option<&Result<model::Simulation, model::Text>> = app::App::if_cleared(any::<&app::App>(), any::<&model::Text>());
    let _: Option<&app::Copies> = app::App::copies(any::<&app::App>());
    let _: Option<&app::Logs> = app::App::logs(any::<&app::App>());
    let _: Option<app::LogsOf> = app::App::logs_of(any::<&app::App>(), any::<&str>());
    let _: Vec<app::Effect> = app::App::ask_logs(any::<&mut app::App>(), any::<app::LogsOf>());
    let _: Option<&model::Text> = app::App::address_of(any::<&app::App>(), any::<&model::ResourceId>());
    let _: Option<&app::Explanation> = app::App::explanation(any::<&app::App>());
    let _: Vec<app::Effect> = app::App::ask_why(any::<&mut app::App>(), any::<&model::ResourceId>());
    let _: &app::Inquiries = app::App::inquiries(any::<&app::App>());
    let _: Vec<app::Effect> = app::App::inquire(any::<&mut app::App>(), any::<app::Asked>(), any::<Vec<action::whatif::Question>>());
    let _: () = app::App::stop_inquiring(any::<&mut app::App>(), any::<app::Asked>());
    let _: Vec<app::Row> = app::App::rows(any::<&app::App>(), any::<app::Pane>());
    let _: Option<usize> = app::App::selected_row(any::<&app::App>(), any::<app::Pane>(), any::<&[app::Row]>());
    let _: Option<app::Subject> = app::App::selected(any::<&app::App>());
    let _: Vec<app::Command> = app::App::not_advertised(any::<&app::App>());
    let _: Option<&action::rolling::Rolling> = app::App::rolling(any::<&app::App>());
    let _: app::App = app::App::new(any::<app::Source>(), any::<Option<&str>>(), any::<&[wire::NodeKey]>(), any::<wire::Stamp>());
    let _: app::App = app::App::read_only(any::<app::App>(), any::<bool>());
    let _: app::App = app::App::utc_offset(any::<app::App>(), any::<i32>());
    let _: app::App = app::App::with_cluster(any::<app::App>(), any::<model::Cluster>());
    let _: i32 = app::App::utc_offset_s(any::<&app::App>());
    let _: bool = app::App::is_read_only(any::<&app::App>());
    let _: &model::Cluster = app::App::cluster(any::<&app::App>());
    let _: &model::Cluster = app::App::live(any::<&app::App>());
    let _: Option<wire::Stamp> = app::App::paused_since(any::<&app::App>());
    let _: wire::Stamp = app::App::shown_at(any::<&app::App>());
    let _: wire::Stamp = app::App::now(any::<&app::App>());
    let _: &app::Screen = app::App::screen(any::<&app::App>());
    let _: &app::Source = app::App::source(any::<&app::App>());
    let _: bool = app::App::is_simulated(any::<&app::App>());
    let _: Option<&model::Text> = app::App::title(any::<&app::App>());
    let _: &[app::FaultOffer] = app::App::faults(any::<&app::App>());
    let _: _ = app::App::commands(any::<&app::App>());
    let _: _ = app::App::raw_of(any::<&app::App>(), any::<&wire::NodeKey>());
    let _: Vec<&wire::NodeKey> = app::App::raw_nodes(any::<&app::App>());
    let _: bool = app::App::take_changed(any::<&mut app::App>());
    let _: Vec<app::Effect> = app::App::update(any::<&mut app::App>(), any::<app::Event>(), any::<wire::Stamp>());
}
