//! The names by which webhooks subscribe to events.

use crate::session::event::EventKind;

macro_rules! define_type_name {
    ($($_audience:ident { $($variant:ident = $name:literal,)* })*) => {
        /// The value of `type` in the API's JSON; `None` for an event that no webhook receives.
        #[must_use]
        pub const fn type_name(&self) -> Option<&'static str> {
            match self {
                $($(Self::$variant { .. } => Some($name),)*)*
                Self::Action(_) | Self::CommandAcknowledged { .. } | Self::Unknown(_) => None,
            }
        }
    };
}

impl EventKind {
    holdfast_config::webhook_events!(define_type_name);

    /// Whether its type is one of these.
    #[must_use]
    pub fn is_one_of(&self, types: &[String]) -> bool {
        self.type_name().is_some_and(|name| types.iter().any(|wanted| wanted == name))
    }
}
