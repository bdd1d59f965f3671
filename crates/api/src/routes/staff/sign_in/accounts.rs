//! Maps an identity provider's user to an account. An email address can be changed, reused or forged, so an
//! account is bound to the issuer and subject of its first sign-in instead.

use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::AgentId;
use holdfast_config::center::sign_in::IdentityBinding;
use holdfast_config::center::{SignIn, SsoUser};

use crate::auth::oidc::{Groups, Identity};
use crate::policy::Roster;

/// The maximum number of groups that an error lists, and the maximum length of each name in characters.
const LISTED_GROUPS_MAX: usize = 10;
const GROUP_CHARS: usize = 80;

/// Returns the account of a user whom the identity provider `name` has authenticated. On the first sign-in,
/// binds the account to that user.
pub async fn resolve_account(
    roster: &Roster,
    name: &str,
    provider: &SignIn,
    identity: Identity,
) -> Result<AgentId, Problem> {
    let center = roster.center();
    let binding = IdentityBinding::new(provider, &identity.subject);
    let agent = bound_account(roster, binding.clone()).await?.unwrap_or(identity.agent);
    let stored = roster.binding(agent.clone()).await?;
    let is_bound_to_user = stored.as_ref() == Some(&binding);
    // Ignore a binding whose provider is no longer configured. Such a binding would lock the user out.
    let is_current = |old: &IdentityBinding| center.sign_in.values().any(|provider| old.is_from(provider));
    if !is_bound_to_user && stored.as_ref().is_some_and(is_current) {
        return Err(already_bound_error(provider, &agent));
    }
    let is_configured = !roster.is_sso_user(&agent);
    let groups = known_groups(provider, &identity.groups);
    let user = SsoUser { nick: identity.nick, provider: name.to_owned(), groups };
    let are_groups_known = matches!(identity.groups, Groups::Listed(_) | Groups::Absent);
    if !is_configured && user.groups.is_empty() {
        // Store the empty group list, so that the user's other devices lose access too. An ID token without
        // the `groups` claim counts as having an empty list, because Keycloak omits the claim for a user
        // without groups.
        if is_bound_to_user && are_groups_known {
            roster.put_sso_user(agent.clone(), user).await?;
        }
        return Err(no_group_error(provider, &agent, &identity.groups));
    }
    if !is_bound_to_user && !roster.rebind(agent.clone(), stored, Some(binding)).await? {
        return Err(already_bound_error(provider, &agent));
    }
    // The stored groups apply again when the agent's table is removed, so they must stay current.
    if !is_configured || (are_groups_known && roster.sso_user(&agent).is_some()) {
        roster.put_sso_user(agent.clone(), user).await?;
    }
    Ok(agent)
}

/// The account that is bound to this user, if the account still exists. Looking up the binding lets a user
/// keep their account when their email address changes.
async fn bound_account(roster: &Roster, binding: IdentityBinding) -> Result<Option<AgentId>, Problem> {
    Ok(roster.bound_account(binding).await?.filter(|own| roster.center().agents.contains_key(own)))
}

fn known_groups(provider: &SignIn, groups: &Groups) -> Vec<String> {
    match groups {
        Groups::Listed(all) => {
            all.iter().filter(|group| provider.group.contains_key(*group)).cloned().collect()
        }
        Groups::Absent | Groups::Overage | Groups::Unavailable => Vec::new(),
    }
}

fn already_bound_error(provider: &SignIn, agent: &AgentId) -> Problem {
    let detail = format!(
        "The account {} is bound to another user of the identity provider. Ask an admin to rebind it.",
        agent.0
    );
    log_rejection(provider, agent, Code::SignInFailed, detail)
}

fn no_group_error(provider: &SignIn, agent: &AgentId, groups: &Groups) -> Problem {
    let claim = &provider.groups;
    let cause = match groups {
        Groups::Unavailable => return Code::ProviderUnavailable.into(),
        Groups::Absent => format!("The identity provider sent no `{claim}` claim."),
        Groups::Overage => {
            "You are in too many groups for the identity provider to send (group overage).".into()
        }
        Groups::Listed(all) if all.is_empty() => "The identity provider lists no groups for you.".into(),
        Groups::Listed(all) => {
            let short =
                |group: &String| group.chars().filter(|c| !c.is_control()).take(GROUP_CHARS).collect();
            let first: Vec<String> = all.iter().take(LISTED_GROUPS_MAX).map(short).collect();
            let more = if all.len() > LISTED_GROUPS_MAX { ", …" } else { "" };
            format!("None of your groups has access: {}{more}.", first.join(", "))
        }
    };
    log_rejection(provider, agent, Code::NoGroup, format!("{cause} Ask an admin for access."))
}

fn log_rejection(provider: &SignIn, agent: &AgentId, code: Code, detail: String) -> Problem {
    tracing::warn!(outside = provider.issuer, agent = agent.0, error = detail, "single sign-on rejected");
    Problem { detail: detail.into(), ..code.into() }
}
