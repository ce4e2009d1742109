//! `hatui::steps` of release 0.1.0.

use super::*;

#[rustfmt::skip]
async fn release_0_1() {
    { use steps as _; }
    { use steps::Record as _; }
    let _ = steps::Record::Begins { step: any::<String>(), at: any::<u64>(), held_before: any::<bool>() };
    let _ = steps::Record::Done { step: any::<String>() };
    let _ = steps::Record::Gone { step: any::<String>() };
    let _: Duration = steps::GRACE;
    let _: Duration = steps::LOST;
    { use steps::Missed as _; }
    let _ = steps::Missed::Failed;
    let _ = steps::Missed::Lost;
    let _ = steps::Missed::CutOff;
    let _: Duration = steps::NEWS;
    { use steps::Run as _; }
    let _: Option<String> = any::<steps::Run<u8>>().failed;
    let _: Option<String> = any::<steps::Run<u8>>().cancelled;
    let _: bool = any::<steps::Run<u8>>().unknown;
    let _: Vec<String> = any::<steps::Run<u8>>().notes;
    let _: steps::Run<u8> = <steps::Run<u8>>::resume(any::<Vec<steps::Step<u8>>>(), any::<&[steps::Record]>(), any::<wire::Stamp>());
    let _: steps::Run<u8> = <steps::Run<u8>>::new(any::<Vec<steps::Step<u8>>>());
    let _: bool = <steps::Run<u8>>::is_stopped(any::<&steps::Run<u8>>());
    let _: bool = <steps::Run<u8>>::is_over(any::<&steps::Run<u8>>());
    let _: bool = <steps::Run<u8>>::has_begun(any::<&steps::Run<u8>>());
    let _: _ = <steps::Run<u8>>::done(any::<&steps::Run<u8>>());
    let _: _ = <steps::Run<u8>>::stages(any::<&steps::Run<u8>>());
    let _: action::RunTag = <steps::Run<u8>>::tag(any::<&mut steps::Run<u8>>());
    let _: Vec<steps::Order<u8>> = <steps::Run<u8>>::look(any::<&mut steps::Run<u8>>(), any::<&mut OwnChecks>());
    let _: () = <steps::Run<u8>>::output(any::<&mut steps::Run<u8>>(), any::<action::RunTag>(), any::<&[u8]>());
    let _: Vec<steps::Order<u8>> = <steps::Run<u8>>::ended(any::<&mut steps::Run<u8>>(), any::<action::RunTag>(), any::<&steps::Ended<'_>>(), any::<&mut OwnChecks>());
    let _: Vec<steps::Order<u8>> = <steps::Run<u8>>::cancel(any::<&mut steps::Run<u8>>(), any::<String>(), any::<&mut OwnChecks>());
    { use steps::Stage as _; }
    let _ = steps::Stage::Due;
    let _ = steps::Stage::Asking { tag: any::<action::RunTag>(), since: any::<wire::Stamp>(), until: any::<wire::Stamp>() };
    let _ = steps::Stage::Running { tag: any::<action::RunTag>(), since: any::<wire::Stamp>(), until: any::<wire::Stamp>(), output: any::<Vec<u8>>() };
    let _ = steps::Stage::Unsure { tag: any::<action::RunTag>(), since: any::<wire::Stamp>(), absent: any::<Option<wire::Stamp>>(), why: any::<String>(), missed: any::<steps::Missed>(), settled: any::<Duration>(), patience: any::<Duration>() };
    let _ = steps::Stage::Reaching { since: any::<wire::Stamp>(), next: any::<wire::Stamp>(), why: any::<String>() };
    let _ = steps::Stage::Waiting { since: any::<wire::Stamp>() };
    let _ = steps::Stage::Over;
    let _: &[u8] = steps::Stage::last_line(any::<&steps::Stage>());
    { use steps::Step as _; }
    let _: String = any::<steps::Step<u8>>().words;
    let _: u8 = any::<steps::Step<u8>>().job;
    let _: Vec<usize> = any::<steps::Step<u8>>().after;
    let _: Duration = any::<steps::Step<u8>>().deadline;
    let _: bool = any::<steps::Step<u8>>().lingers;
    let _: Option<usize> = any::<steps::Step<u8>>().undoes;
    { use steps::RunTag as _; }
    { use steps::Order as _; }
    let _ = steps::Order::<u8>::Write(any::<steps::Record>());
    let _ = steps::Order::<u8>::Run { tag: any::<action::RunTag>(), node: any::<wire::NodeKey>(), job: any::<u8>(), deadline: any::<Duration>(), changes: any::<bool>() };
    { use steps::Ended as _; }
    let _: &wire::Exit = any::<steps::Ended<'_>>().exit;
    let _: &[u8] = any::<steps::Ended<'_>>().stdout;
    let _: &str = any::<steps::Ended<'_>>().message;
    let _: String = <steps::Ended<'_>>::words(any::<&steps::Ended<'_>>());
    { use steps::Gate as _; }
    let _ = steps::Gate::<u8>::Open;
    let _ = steps::Gate::<u8>::Skip(any::<Option<String>>());
    let _ = steps::Gate::<u8>::Ask { node: any::<wire::NodeKey>(), job: any::<u8>(), deadline: any::<Duration>() };
    let _ = steps::Gate::<u8>::Unknown(any::<String>());
    let _ = steps::Gate::<u8>::Shut(any::<String>());
    { use steps::Waited as _; }
    let _ = steps::Waited::Not;
    let _ = steps::Waited::Over(any::<Option<String>>());
    let _ = steps::Waited::Failed(any::<String>());
    { use steps::Checks as _; }
}
