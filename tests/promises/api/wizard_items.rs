//! `hatui::wizard` of release 0.1.0.

use super::*;

#[rustfmt::skip]
async fn release_0_1() {
    { use wizard as _; }
    { use wizard::Effect as _; }
    let _ = wizard::Effect::Read { spec: any::<Box<provision::Spec>>(), is_final: any::<bool>() };
    let _ = wizard::Effect::Run(any::<provision::ApplyOrder>());
    let _ = wizard::Effect::Save { text: any::<String>(), overwrite: any::<bool>() };
    let _ = wizard::Effect::Prove;
    let _ = wizard::Effect::Inject(any::<char>());
    let _ = wizard::Effect::Monitor;
    let _ = wizard::Effect::Quit;
    { use wizard::Event as _; }
    let _ = wizard::Event::Key(any::<app::Key>());
    let _ = wizard::Event::Resize { columns: any::<u16>(), rows: any::<u16>() };
    let _ = wizard::Event::Tick;
    let _ = wizard::Event::Found(any::<Box<wizard::Found>>());
    let _ = wizard::Event::Read(any::<Box<provision::Facts>>());
    let _ = wizard::Event::Said(any::<action::RunTag>(), any::<Vec<u8>>());
    let _ = wizard::Event::Ended { tag: any::<action::RunTag>(), exit: any::<wire::Exit>(), result: any::<String>(), last: any::<String>() };
    let _ = wizard::Event::Proof { lines: any::<Vec<String>>(), is_over: any::<bool>() };
    let _ = wizard::Event::Differs;
    let _ = wizard::Event::Faults(any::<Vec<app::FaultOffer>>());
    let _ = wizard::Event::Failed(any::<String>());
    { use wizard::Found as _; }
    let _: provision::Spec = any::<wizard::Found>().spec;
    let _: provision::Facts = any::<wizard::Found>().facts;
    let _: Vec<String> = any::<wizard::Found>().images;
    { use wizard::View as _; }
    let _: String = any::<wizard::View>().title;
    let _: String = any::<wizard::View>().place;
    let _: Vec<app::Line> = any::<wizard::View>().lines;
    let _: Option<(usize, usize, app::LineEdit)> = any::<wizard::View>().input;
    let _: Vec<(&str, &str)> = any::<wizard::View>().keys;
    let _: u32 = wizard::DEMO_SPEED;
    { use wizard::Page as _; }
    let _ = wizard::Page::Machines;
    let _ = wizard::Page::Network;
    let _ = wizard::Page::Storage;
    let _ = wizard::Page::Service;
    let _ = wizard::Page::Fencing;
    let _ = wizard::Page::Review;
    let _ = wizard::Page::Run;
    let _ = wizard::Page::Proof;
    let _: [wizard::Page; 8] = wizard::Page::ALL;
    let _: &str = wizard::Page::word(any::<wizard::Page>());
    let _: Option<wizard::Page> = wizard::Page::named(any::<&str>());
    { use wizard::Planner as _; }
    { use wizard::Wizard as _; }
    let _: &str = wizard::Wizard::title(any::<&wizard::Wizard>());
    let _: app::Line = wizard::Wizard::steps(any::<&wizard::Wizard>());
    let _: String = wizard::Wizard::notice(any::<&wizard::Wizard>());
    let _: wizard::View = wizard::Wizard::view(any::<&wizard::Wizard>());
    let _: wizard::Wizard = wizard::Wizard::new(any::<bool>(), any::<Option<String>>(), any::<wizard::Planner>());
    let _: wizard::Wizard = wizard::Wizard::resume(any::<provision::Draft>(), any::<String>(), any::<wizard::Planner>());
    let _: wizard::Page = wizard::Wizard::page(any::<&wizard::Wizard>());
    let _: Option<provision::Spec> = wizard::Wizard::spec(any::<&wizard::Wizard>());
    let _: bool = wizard::Wizard::is_demo(any::<&wizard::Wizard>());
    let _: Vec<wizard::Effect> = wizard::Wizard::update(any::<&mut wizard::Wizard>(), any::<wizard::Event>(), any::<wire::Stamp>());
}
