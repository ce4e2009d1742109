//! `hatui::observe` of release 0.1.0.

use super::*;

#[rustfmt::skip]
async fn release_0_1() {
    { use observe as _; }
    let _: Result<model::Parameters, model::Text> = observe::read_parameters(any::<&[u8]>());
    let _: Option<model::CibVersion> = observe::read_revision(any::<&[u8]>());
    let _: Vec<model::Text> = observe::read_why(any::<&[u8]>());
    let _: Duration = observe::COPIES_LIMIT;
    let _: wire::Argv = observe::copies_argv(any::<&str>(), any::<bool>(), any::<&str>());
    let _: Result<model::CopyReport, model::Text> = observe::read_copies(any::<&str>(), any::<&[u8]>(), any::<&model::DrbdName>(), any::<wire::Stamp>());
    { use observe::Decoded as _; }
    let _ = observe::Decoded::Observed(any::<model::Observation>());
    let _ = observe::Decoded::Raw(any::<observe::RawOutput>());
    { use observe::FeedDecoder as _; }
    let _: Option<observe::FeedDecoder> = observe::FeedDecoder::new(any::<wire::NodeKey>(), any::<model::Feed>(), any::<&str>());
    let _: () = observe::FeedDecoder::push(any::<&mut observe::FeedDecoder>(), any::<&[u8]>(), any::<wire::Stamp>(), any::<fn(observe::Decoded)>());
    let _: () = observe::FeedDecoder::finish(any::<&mut observe::FeedDecoder>(), any::<wire::Stamp>(), any::<fn(observe::Decoded)>());
    { use observe::RawOutput as _; }
    let _: wire::NodeKey = any::<observe::RawOutput>().node;
    let _: &str = any::<observe::RawOutput>().tool;
    let _: wire::Stamp = any::<observe::RawOutput>().at;
    let _: Vec<u8> = any::<observe::RawOutput>().bytes;
    let _: usize = any::<observe::RawOutput>().printed;
    let _: Result<Vec<model::DrbdOption>, model::Text> = observe::read_drbd_options(any::<&[u8]>(), any::<&model::DrbdName>(), any::<&str>());
    let _: Result<model::FenceSetup, model::Text> = observe::read_fence_setup(any::<&[u8]>());
    let _: Duration = observe::FILES_LIMIT;
    let _: wire::Argv = observe::files_argv(any::<&str>(), any::<&[String]>());
    let _: Option<Vec<model::NewFile>> = observe::read_files(any::<&str>(), any::<&[u8]>());
    let _: Duration = observe::LOGS_LIMIT;
    let _: wire::Argv = observe::logs_argv(any::<&str>());
    let _: model::NodeLog = observe::read_logs(any::<&str>(), any::<&[u8]>());
    let _: Duration = observe::PREVIEW_LIMIT;
    let _: wire::Argv = observe::preview_argv(any::<&str>(), any::<&str>(), any::<bool>(), any::<&[String]>());
    let _: model::Previewed = observe::read_preview(any::<&str>(), any::<&[u8]>(), any::<Option<&str>>());
    let _: Vec<u8> = observe::without_secrets(any::<Vec<u8>>());
    { use observe::FeedOptions as _; }
    let _: bool = any::<observe::FeedOptions>().sudo;
    let _: bool = any::<observe::FeedOptions>().headers_only;
    let _: Option<u16> = any::<observe::FeedOptions>().slow_s;
    let _: Option<u16> = any::<observe::FeedOptions>().limit_s;
    let _: Duration = observe::KEEPALIVE;
    let _: Duration = observe::STREAM_DEADLINE;
    let _: (&[u8], Duration) = observe::keepalive(any::<model::Feed>());
    let _: wire::Argv = observe::node_program(any::<&str>(), any::<&str>());
    let _: wire::Argv = observe::tool_argv(any::<&wire::Argv>(), any::<bool>());
    let _: wire::Argv = observe::tool_path(any::<&str>());
    let _: wire::Argv = observe::watch_argv(any::<model::Feed>(), any::<&parsers::frame::Nonce>(), any::<observe::FeedOptions>());
    let _: model::Trouble = observe::connection_trouble(any::<&str>(), any::<&str>());
    let _: &str = observe::permit_reading(any::<&[u8]>());
    let _: bool = observe::sudo_refused(any::<&[u8]>());
    let _: model::Trouble = observe::tool_trouble(any::<&str>(), any::<Option<i64>>(), any::<&[u8]>());
    { use observe::Observation as _; }
}
