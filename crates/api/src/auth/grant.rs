//! A staff credential and the rights that it had, as a file link carries them. `policy::access` checks them.

use holdfast_base::types::{AgentId, Time};

use super::renewal::Renewal;

/// The credential that a staff request presented.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StaffCredential {
    Agent {
        agent: AgentId,
        device: String,
        /// The sign-in that the token belongs to.
        renewal: Renewal,
    },
    ApiKey {
        name: String,
        /// A fingerprint of the key's hash, which invalidates the grant when the key is replaced.
        key_fingerprint: u64,
    },
}

/// A credential, and the rights that it had at admission.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Grant {
    pub credential: StaffCredential,
    /// Fingerprint of the roles and units.
    pub rights_fingerprint: u64,
    /// When the token expires. `None` for API keys, and for sockets and links, which track their own expiry.
    pub expires_at: Option<Time>,
}
