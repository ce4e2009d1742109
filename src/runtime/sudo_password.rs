//! Asks for sudo's password: once, and again only for a node that refuses it.

use super::logins::{FailedLogin, show};
use super::node_task::CONNECT_TIMEOUT;
use super::prompt::{self, Echo, NoAnswer};
use crate::model::Text;
use crate::transport::{LoginFailure, NodeSudo, Password, SudoTrial, Transport};
use crate::wire::SudoRefusal;

/// How often it asks for one node, as sudo does.
const TRIES: usize = 3;

/// Lets each node of `reached` that needs it get its password. The other ones of `all` get it when they are back. An empty
/// answer ends the questions.
pub(super) async fn ask_for(all: &[Transport], reached: &[Transport]) -> Result<(), FailedLogin> {
    let mut password = all.iter().find_map(|node| node.sudo()?.proven_password());
    // The user for whom it was typed. Another one would lose a try.
    let mut owner = None;
    let mut is_declined = false;
    let mut hidden = None;
    for node in reached {
        let Some(sudo) = node.sudo() else { continue };
        let mut trial = try_sudo(node, None).await;
        let user = match trial.as_ref().and_then(SudoTrial::user) {
            Some(user) => Some(user.to_owned()),
            None if needs_password(&sudo) => node.user().await,
            None => None,
        };
        let may_share = !sudo.needs_own_password() && (owner.is_none() || owner == user);
        if let Some(known) = password.as_ref().filter(|_| needs_password(&sudo) && may_share) {
            sudo.offer(known);
            trial = try_sudo(node, trial).await;
        }
        let mut tries = 0;
        while needs_password(&sudo) && !is_declined {
            let complaint = sudo.take_complaint().unwrap_or_default();
            if tries == TRIES {
                return Err(FailedLogin { host: node.host().to_owned(), failure: LoginFailure::OfSudo(complaint) });
            }
            if !complaint.is_empty() {
                show(&format!("{}: {complaint}", node.host()));
            }
            tries += 1;
            hidden = hidden.or_else(prompt::without_echo);
            let Some(typed) = read_password(node, user.as_deref()).await? else {
                is_declined = true;
                break;
            };
            sudo.offer(&typed);
            trial = try_sudo(node, trial).await;
            password = Some(typed);
            owner.clone_from(&user);
        }
        // The other nodes would count a failed login each.
        is_declined |= tries > 0 && sudo.refusal() == Some(SudoRefusal::SecondPrompt);
    }

    let Some(password) = password else { return Ok(()) };
    for sudo in all.iter().filter_map(Transport::sudo).filter(|sudo| sudo.is_enabled() && !sudo.needs_own_password()) {
        // The user has declined for a node that still asks.
        if !(is_declined && needs_password(&sudo)) {
            sudo.offer(&password);
        }
    }
    Ok(())
}

pub(super) fn needs_password(sudo: &NodeSudo) -> bool {
    sudo.refusal() == Some(SudoRefusal::Password)
}

async fn try_sudo(node: &Transport, earlier: Option<SudoTrial>) -> Option<SudoTrial> {
    Box::pin(node.try_sudo(earlier, CONNECT_TIMEOUT)).await
}

/// `None`: the answer was empty.
async fn read_password(node: &Transport, user: Option<&str>) -> Result<Option<Password>, FailedLogin> {
    Password::forbid_core_dumps();
    let user = user.map_or_default(|user| format!(" for {user}"));
    let question = Text::from(format!("[sudo] password{user} on {}:", node.host()));
    match prompt::ask(&format!("{question} "), Echo::Off).await {
        Ok(typed) if !typed.is_empty() => Ok(Some(Password::new(typed))),
        Ok(_) | Err(NoAnswer::Ended) => Ok(None),
        Err(NoAnswer::Cancelled) => Err(FailedLogin { host: node.host().to_owned(), failure: LoginFailure::Cancelled }),
    }
}
