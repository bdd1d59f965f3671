//! The extractors from which staff handlers get their permits.

use std::ops::Deref;
use std::sync::Arc;

use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_shard_api::messaging::inbound::ChannelInbox;
use holdfast_shard_api::{Principal, StaffRouter};

use super::{ApiState, Permission, Rights, Staff, authenticate};

/// The staff router, as a request extension that only the policy can open.
#[derive(Clone)]
pub struct Backend(Arc<dyn StaffRouter>);

impl Backend {
    /// Wraps the router, so that handlers cannot reach it.
    pub fn new(router: Arc<dyn StaffRouter>) -> Self {
        Self(router)
    }

    pub(super) fn of(parts: &Parts) -> Result<Arc<dyn StaffRouter>, Problem> {
        Ok(parts.extensions.get::<Self>().ok_or(Code::Internal)?.0.clone())
    }

    /// Checks for a newer configuration.
    pub async fn refresh_center(&self) {
        self.0.refresh_center().await;
    }
}

/// Rejects an authenticated caller who lacks a permission. It grants no access to data.
pub fn require_permission(state: &ApiState, staff: &Staff, permission: Permission) -> Result<(), Problem> {
    Rights::new(&state.center(), &staff.principal).require(permission)
}

/// Rejects an authenticated caller who is neither an admin nor a key with the role `maintenance`.
pub fn require_maintenance(state: &ApiState, staff: &Staff) -> Result<(), Problem> {
    if staff.is_maintenance { Ok(()) } else { require_permission(state, staff, Permission::Administer) }
}

/// An authenticated account or API key.
#[derive(Clone)]
pub struct Caller {
    pub(super) state: Arc<ApiState>,
    pub(super) router: Arc<dyn StaffRouter>,
    staff: Arc<Staff>,
}

impl FromRequestParts<Arc<ApiState>> for Caller {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &Arc<ApiState>) -> Result<Self, Problem> {
        let staff = Arc::new(Staff::from_request_parts(parts, state).await?);
        let caller = Self { state: state.clone(), router: Backend::of(parts)?, staff };
        super::presence::report_heartbeat(&caller, parts);
        Ok(caller)
    }
}

impl Deref for Caller {
    type Target = Staff;

    fn deref(&self) -> &Staff {
        &self.staff
    }
}

impl Caller {
    /// What the rules grant this caller.
    pub fn rights(&self) -> Rights<'_> {
        Rights::new(&self.state.center(), &self.principal)
    }

    /// The identity with which the caller acts on sessions. Reading needs [`Self::conversation`].
    pub fn acting_principal(&self, permission: Permission) -> Result<Principal, Problem> {
        let rights = self.rights();
        rights.require(permission)?;
        Ok(rights.principal(permission))
    }

    /// The threads of channel addresses, for starting a conversation in a unit.
    pub fn inbox(&self, unit: &str) -> Result<&(dyn ChannelInbox + Sync), Problem> {
        if !self.rights().covers(Permission::Write, unit, true) {
            return Err(Code::NotAllowed.into());
        }
        Ok(&*self.router)
    }
}

/// An admin's access to everything that is stored, in all units.
pub struct AdminAccess(pub Arc<dyn StaffRouter>);

impl FromRequestParts<Arc<ApiState>> for AdminAccess {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &Arc<ApiState>) -> Result<Self, Problem> {
        require_permission(state, &authenticate(parts, state).await?, Permission::Administer)?;
        Backend::of(parts).map(Self)
    }
}

impl Deref for AdminAccess {
    type Target = Arc<dyn StaffRouter>;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

/// [`AdminAccess`] for the routes that a key with the role `maintenance` may also call.
pub struct MaintenanceAccess(pub AdminAccess);

impl FromRequestParts<Arc<ApiState>> for MaintenanceAccess {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &Arc<ApiState>) -> Result<Self, Problem> {
        require_maintenance(state, &authenticate(parts, state).await?)?;
        Backend::of(parts).map(AdminAccess).map(Self)
    }
}
