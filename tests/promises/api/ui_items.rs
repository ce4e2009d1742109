//! `hatui::ui` of release 0.1.0.

use super::*;

#[rustfmt::skip]
async fn release_0_1() {
    { use ui as _; }
    let _: app::Hit = ui::hit(any::<&app::App>(), any::<&ui::Look>(), any::<u16>(), any::<u16>());
    { use ui::Aside as _; }
    let _: ratatui::layout::Rect = any::<ui::Aside>().area;
    let _: bool = any::<ui::Aside>().boxed;
    { use ui::PaneArea as _; }
    let _: app::Pane = any::<ui::PaneArea>().pane;
    let _: ratatui::layout::Rect = any::<ui::PaneArea>().area;
    let _: ratatui::layout::Rect = any::<ui::PaneArea>().inner;
    let _: bool = any::<ui::PaneArea>().boxed;
    let _: Vec<app::Row> = any::<ui::PaneArea>().rows;
    let _: (usize, usize) = any::<ui::PaneArea>().shown;
    let _: _ = ui::PaneArea::places(any::<&ui::PaneArea>(), any::<&app::App>());
    { use ui::Regions as _; }
    let _: bool = any::<ui::Regions>().too_small;
    let _: ratatui::layout::Rect = any::<ui::Regions>().header;
    let _: ratatui::layout::Rect = any::<ui::Regions>().body;
    let _: Vec<ui::PaneArea> = any::<ui::Regions>().panes;
    let _: Option<ui::Aside> = any::<ui::Regions>().aside;
    let _: Option<ratatui::layout::Rect> = any::<ui::Regions>().strip;
    let _: Vec<app::Pane> = any::<ui::Regions>().hidden;
    let _: Option<ratatui::layout::Rect> = any::<ui::Regions>().status;
    let _: ratatui::layout::Rect = any::<ui::Regions>().footer;
    let _: ui::Regions = ui::layout(any::<(u16, u16)>(), any::<&app::App>());
    { use ui::Symbols as _; }
    let _ = ui::Symbols::Unicode;
    let _ = ui::Symbols::Ascii;
    { use ui::Theme as _; }
    let _ = ui::Theme::Dark;
    let _ = ui::Theme::Light;
    let _ = ui::Theme::NoColor;
    let _ = ui::Theme::Sixteen;
    let _: () = ui::draw_wizard(any::<&mut ratatui::Frame<'_>>(), any::<&wizard::Wizard>(), any::<&ui::Look>());
    { use ui::Look as _; }
    let _: ui::Theme = any::<ui::Look>().theme;
    let _: ui::Symbols = any::<ui::Look>().symbols;
    let _: i32 = any::<ui::Look>().clock;
    let _: () = ui::draw(any::<&mut ratatui::Frame<'_>>(), any::<&app::App>(), any::<&ui::Look>());
}
