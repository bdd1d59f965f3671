//! What a caller may do with a conversation, contact, file or report. Pure: the other modules of the policy
//! fetch the facts.

mod table;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::AgentId;
use holdfast_config::center::{Center, StaffRole};
use holdfast_domain::contact::IdentifierPolicy;
use holdfast_domain::session::event::Actor;
use holdfast_domain::session::{Head, RecordState};
use holdfast_shard_api::Principal;

use self::table::RoleColumn;
pub use self::table::{Permission, Reach};

/// The attributes that can identify a customer, strongest first.
const IDENTIFYING_KEYS: [&str; 4] = ["customer", "email", "phone", "mail"];

/// The permission table, applied to one caller.
#[derive(Clone, Copy, Debug)]
pub struct Rights<'a> {
    principal: &'a Principal,
    is_bot: bool,
    has_team_reading: bool,
}

impl<'a> Rights<'a> {
    /// The configuration tells bots from people.
    #[must_use]
    pub fn new(center: &Center, principal: &'a Principal) -> Self {
        let is_bot =
            matches!(&principal.by, Actor::Staff(id) if center.agents.get(id).is_some_and(|it| it.is_bot));
        Self { principal, is_bot, has_team_reading: center.has_team_reading() }
    }

    /// The rights without a configuration: an agent gets only what a bot gets too.
    #[must_use]
    pub const fn minimal(principal: &'a Principal) -> Self {
        Self { principal, is_bot: true, has_team_reading: false }
    }

    /// Whether the caller is a bot account.
    #[must_use]
    pub const fn is_bot(self) -> bool {
        self.is_bot
    }

    fn column(self, role: StaffRole) -> Option<RoleColumn> {
        Some(match (&self.principal.by, role) {
            (Actor::Staff(_), StaffRole::Agent) if self.is_bot => RoleColumn::Bot,
            (Actor::Staff(_), StaffRole::Agent) if self.has_team_reading => RoleColumn::TeamAgent,
            (Actor::Staff(_), StaffRole::Agent) => RoleColumn::Agent,
            (Actor::Staff(_), StaffRole::Supervisor) => RoleColumn::Supervisor,
            (Actor::Staff(_), StaffRole::Admin) => RoleColumn::Admin,
            (Actor::Integration(_), StaffRole::Agent) => RoleColumn::AgentKey,
            (Actor::Integration(_), StaffRole::Supervisor) => RoleColumn::SupervisorKey,
            (Actor::Integration(_), StaffRole::Admin) => RoleColumn::AdminKey,
            (Actor::Party(_) | Actor::System, _) => return None,
        })
    }

    /// The widest reach that any of the caller's roles has.
    #[must_use]
    pub fn reach(self, permission: Permission) -> Reach {
        let columns = self.principal.roles.iter().filter_map(|role| self.column(*role));
        columns.map(|column| permission.reach(column)).max().unwrap_or(Reach::No)
    }

    /// Whether the caller has the permission for anything.
    #[must_use]
    pub fn may(self, permission: Permission) -> bool {
        self.reach(permission) != Reach::No
    }

    /// Whether the caller has the permission for everything in their units.
    #[must_use]
    pub fn is_unit_wide(self, permission: Permission) -> bool {
        self.reach(permission) >= Reach::Unit
    }

    /// Rejects a caller who has the permission for nothing.
    pub fn require(self, permission: Permission) -> Result<(), Problem> {
        let detail = match permission {
            _ if self.may(permission) => return Ok(()),
            Permission::Administer => "This requires the role admin.",
            Permission::AddItems => "Only an API key can add items.",
            Permission::SetAgentState => "Only supervisors can set another agent's state.",
            Permission::ReportWork => "External work is reported with an API key.",
            _ => return Err(Code::NotAllowed.into()),
        };
        Err(Problem { detail: detail.into(), ..Code::NotAllowed.into() })
    }

    /// Whether the permission covers something in `unit`. `is_own` says whether it is the caller's own.
    #[must_use]
    pub fn covers(self, permission: Permission, unit: &str, is_own: bool) -> bool {
        let is_in_unit = self.principal.units.iter().any(|own| own == unit);
        match self.reach(permission) {
            Reach::No => false,
            Reach::Held | Reach::Own | Reach::Open => is_in_unit && is_own,
            Reach::Unit => is_in_unit,
            Reach::All => true,
        }
    }

    /// Whether the permission covers a conversation, which is the caller's own if they served it.
    #[must_use]
    pub fn covers_record(self, permission: Permission, head: &Head) -> bool {
        self.covers(permission, &head.unit, self.account().is_some_and(|own| head.agents.contains(own)))
    }

    /// The caller's account; `None` for an API key.
    #[must_use]
    pub const fn account(self) -> Option<&'a AgentId> {
        match &self.principal.by {
            Actor::Staff(agent) => Some(agent),
            Actor::Integration(_) | Actor::Party(_) | Actor::System => None,
        }
    }

    /// The agent to whom a list or report is limited; `None` if it covers whole units.
    pub fn limiting_agent(self, permission: Permission) -> Result<Option<&'a AgentId>, Problem> {
        if self.is_unit_wide(permission) {
            Ok(None)
        } else {
            Ok(Some(self.account().ok_or(Code::NotAllowed)?))
        }
    }

    /// Whether the caller may read this conversation only if they acted in it.
    #[must_use]
    pub fn must_have_acted(self, head: &Head) -> bool {
        let is_closed = match head.state {
            RecordState::New | RecordState::Open => false,
            RecordState::Offline | RecordState::Closed => true,
        };
        is_closed && self.reach(Permission::ReadConversation) == Reach::Open
    }

    /// The identity that a session's owner gets. Owners let an admin read everything, so that role is passed on
    /// only for the operations that need to read and return no text.
    pub(super) fn principal(self, permission: Permission) -> Principal {
        let mut principal = self.principal.clone();
        if !matches!(permission, Permission::Redact | Permission::ReplayWebhook) {
            principal.roles.retain(|role| *role != StaffRole::Admin);
        }
        principal
    }
}

/// The strongest attribute of a conversation whose value identifies a customer.
pub(super) fn identifying_attribute(center: &Center, head: &Head) -> Option<(String, String)> {
    let policy = IdentifierPolicy::new(center, Some(&head.service));
    let mut present = IDENTIFYING_KEYS.iter().filter_map(|key| head.contact_attributes.get_key_value(*key));
    present
        .find(|(key, value)| policy.is_identifying(key, value))
        .map(|(key, value)| (key.clone(), value.clone()))
}
