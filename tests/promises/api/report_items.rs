//! `hatui::report` of release 0.1.0.

use super::*;

#[rustfmt::skip]
async fn release_0_1() {
    { use report as _; }
    let _: String = report::applied_text(any::<&provision::Apply>(), any::<wire::Stamp>());
    let _: Vec<String> = report::progress_lines(any::<&provision::Spec>(), any::<&provision::Apply>(), any::<wire::Stamp>(), any::<usize>());
    let _: String = report::events(any::<&app::App>(), any::<usize>(), any::<bool>(), any::<bool>());
    let _: u8 = report::exit_code(any::<model::Verdict>());
    { use report::Failed as _; }
    let _: report::Failed<'_> = <report::Failed<'_>>::of(any::<&str>(), any::<&str>(), any::<&str>());
    let _: u32 = report::VERSION;
    let _: String = report::json(any::<&model::Cluster>(), any::<Option<&str>>(), any::<bool>(), any::<wire::Stamp>());
    let _: String = report::line(any::<action::Situation<'_>>(), any::<Option<&str>>(), any::<&report::TextOptions>());
    let _: String = report::logs(any::<&app::App>(), any::<&app::Logs>(), any::<bool>(), any::<bool>());
    let _: String = report::plan_json(any::<&app::App>(), any::<Option<report::Failed<'_>>>());
    let _: String = report::plan_text(any::<&app::App>(), any::<usize>(), any::<bool>());
    let _: String = report::outages_text(any::<&provision::Spec>(), any::<&[provision::Part]>());
    let _: Vec<String> = report::passed_lines(any::<&provision::Proof>());
    let _: String = report::proof_json(any::<&provision::Spec>(), any::<&provision::Proof>(), any::<wire::Stamp>());
    let _: String = report::proof_text(any::<&provision::Spec>(), any::<&provision::Proof>(), any::<wire::Stamp>(), any::<bool>());
    let _: Vec<app::Line> = report::answer_lines(any::<&provision::Spec>(), any::<&provision::Plan>());
    let _: Vec<app::Line> = report::check_lines(any::<&[provision::Check]>());
    let _: String = report::checks_text(any::<&[provision::Check]>());
    let _: String = report::provision_error_json(any::<report::Failed<'_>>());
    let _: String = report::provision_json(any::<&provision::Spec>(), any::<&provision::Facts>(), any::<&provision::Plan>());
    let _: Vec<app::Line> = report::provision_lines(any::<&provision::Spec>(), any::<&provision::Facts>(), any::<&provision::Plan>(), any::<bool>());
    let _: String = report::provision_summary(any::<&provision::Spec>(), any::<&provision::Facts>(), any::<&provision::Plan>());
    let _: String = report::provision_text(any::<&provision::Spec>(), any::<&provision::Facts>(), any::<&provision::Plan>());
    { use report::TextOptions as _; }
    let _: bool = any::<report::TextOptions>().ascii;
    let _: i32 = any::<report::TextOptions>().utc_offset_s;
    let _: usize = any::<report::TextOptions>().width;
    let _: bool = any::<report::TextOptions>().simulated;
    let _: String = report::text(any::<&model::Cluster>(), any::<Option<&str>>(), any::<wire::Stamp>(), any::<&report::TextOptions>());
    let _: u32 = report::WHAT_IF_VERSION;
    let _: String = report::what_if_json(any::<&app::App>(), any::<Result<app::Asked, report::Failed<'_>>>());
    let _: String = report::what_if_text(any::<&app::App>(), any::<app::Asked>(), any::<usize>(), any::<bool>());
    let _: u32 = report::WHY_VERSION;
    let _: String = report::why_json(any::<&app::App>(), any::<&model::ResourceId>(), any::<Option<report::Failed<'_>>>());
    let _: String = report::why_text(any::<&app::App>(), any::<usize>(), any::<bool>());
}
