//! `hatui::error` of release 0.1.0.

use super::*;

#[rustfmt::skip]
async fn release_0_1() {
    { use error as _; }
    { use error::Kind as _; }
    let _ = error::Kind::Usage;
    let _ = error::Kind::Config;
    let _ = error::Kind::Outside;
    let _ = error::Kind::Unknown;
    { use error::UserError as _; }
    let _: error::Kind = any::<error::UserError>().kind;
    let _: String = any::<error::UserError>().what;
    let _: String = any::<error::UserError>().cause;
    let _: String = any::<error::UserError>().hint;
    let _: error::UserError = error::UserError::usage(any::<String>(), any::<String>());
    let _: error::UserError = error::UserError::config(any::<String>(), any::<String>(), any::<String>());
    let _: error::UserError = error::UserError::outside(any::<String>(), any::<String>(), any::<String>());
    let _: error::UserError = error::UserError::unknown(any::<String>(), any::<String>(), any::<String>());
    let _: u8 = error::UserError::exit_code(any::<&error::UserError>());
}
