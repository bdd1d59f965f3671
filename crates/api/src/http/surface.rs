//! Which listener serves a request.

/// The listener, as a metrics label.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Surface {
    /// Customers.
    Public,
    /// Agents, supervisors, integrations.
    Staff,
}

impl Surface {
    /// The `listener` label of metrics and logs.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Public => "public",
            Self::Staff => "staff",
        }
    }
}
