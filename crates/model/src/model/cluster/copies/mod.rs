//! The copies that the services of a cluster have, and what a change would lose.
//!
//! | file | answers |
//! |---|---|
//! | `published` | what does the CIB tell about a copy? |
//! | `sets` | which services have copies, and what is known of each? |
//! | `changes` | what does a change of the instances do to the data and to the commits? |
//! | `fixes` | which instance must a fix not start yet? |

pub mod changes;
mod fixes;
mod published;
pub(crate) mod sets;
