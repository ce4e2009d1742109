//! The items that release 0.4.0 added.

use super::*;

#[rustfmt::skip]
async fn released() {
    let _: action::preview::Preview = any::<action::Preview>();
    let _ = action::StackState::CopiesRead(any::<model::DrbdName>());
}
