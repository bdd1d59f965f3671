//! The routes of all listeners, and the middleware around them.
//!
//! | Module | Purpose |
//! |---|---|
//! | [`customer`] | The public API |
//! | [`staff`] | The staff API; invitations and resets are in `sign_in/` |
//! | [`admin`] | The admin API, which the console uses |
//! | [`providers`] | The webhooks of messaging providers, and the status of channels |
//! | `gms` | The chat API of Genesys Mobile Services, for existing clients |
//! | [`pages`] | The built-in web pages |
//! | [`openapi`] | The documents made from the routes |
//! | [`layers`] | The middleware around all routes |

pub mod admin;
pub mod customer;
pub(crate) mod gms;
pub mod layers;
pub mod openapi;
pub mod pages;
pub mod providers;
pub mod staff;

use self::admin::config::Console;
use self::gms::Clients;
use self::staff::agents::colleagues::DirectoryCache;
use self::staff::knowledge::AssistLimit;
use crate::policy::ApiState;

/// The state that only routes use. All listeners of a process share it.
#[derive(Default)]
pub struct RouteState {
    pub comet_clients: Clients,
    /// The mode of the admin console, and its cache of parsed configuration versions.
    pub console: Console,
    directory: DirectoryCache,
    assist_limit: AssistLimit,
}

impl RouteState {
    /// The instance that `state` holds, which is created on first use.
    #[must_use]
    pub fn get_or_init(api: &ApiState) -> &Self {
        let state = api.route_state.get_or_init(|| Box::new(Self::default()));
        state.downcast_ref().expect("only this function sets the field")
    }
}
