//! Saved views and notification settings. A view has only filters, so the lists decide what it shows.

use holdfast_api_types::errors::{Code, Problem};
use holdfast_channel_adapters::push::web::VapidKey;
use holdfast_config_store::accounts::preferences::{self, NotificationSettings, StoredView, ViewOwner};

use super::{Caller, Permission};

impl Caller {
    /// The caller's own views, and then those of each of their units.
    pub async fn saved_views(&self) -> Result<Vec<(Option<&str>, StoredView)>, Problem> {
        let (agent, _) = self.agent()?;
        let rows = self.router.journals().rows();
        let own = ViewOwner::Agent(agent).views(&*rows).await?;
        let mut all: Vec<_> = own.into_iter().map(|view| (None, view)).collect();
        for unit in self.units() {
            let views = ViewOwner::Unit(unit).views(&*rows).await?;
            all.extend(views.into_iter().map(|view| (Some(unit.as_str()), view)));
        }
        Ok(all)
    }

    /// Changes the caller's own views, or those of a unit whose standard responses they may edit.
    pub async fn change_views(
        &self,
        unit: Option<&str>,
        change: impl Fn(&mut Vec<StoredView>) -> Result<(), Problem>,
    ) -> Result<(), Problem> {
        let (agent, _) = self.agent()?;
        let may_share = |unit: &str| {
            self.units().iter().any(|own| own == unit) && self.rights().may(Permission::EditResponses)
        };
        if unit.is_some_and(|unit| !may_share(unit)) {
            let detail = "Only a supervisor or admin of a unit can change its shared views.";
            return Err(Problem::field(Code::NotAllowed, "unit", detail));
        }
        let rows = self.router.journals().rows();
        let Some(unit) = unit else { return ViewOwner::Agent(agent).update(&*rows, change).await? };
        let work = async { ViewOwner::Unit(unit).update(&*rows, change).await? };
        self.state.audit_change(self.audit_event("view_change").object(unit), work).await
    }

    /// Reads or changes the caller's notification settings.
    pub async fn with_notification_settings<T>(
        &self,
        change: impl Fn(&mut NotificationSettings) -> T,
    ) -> Result<T, Problem> {
        let (agent, _) = self.agent()?;
        let rows = self.router.journals().rows();
        Ok(preferences::update_notifications(&*rows, agent, change).await?)
    }

    /// The public key with which the browsers of staff subscribe.
    pub fn push_key(&self) -> Option<String> {
        VapidKey::derive(&self.router.secret()).ok().map(|key| key.public_key().to_owned())
    }
}
