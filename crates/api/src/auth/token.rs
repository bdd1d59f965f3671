//! Signed, expiring tokens that are opaque to clients. The signing keys are derived from the cluster's
//! secret, so every node can verify a token locally. Customers and staff have separate keys. An edge gets
//! only the customer key, so it cannot issue or accept staff tokens.
//!
//! A token is the base64url encoding of `kind, expiry, fields, HMAC-SHA256`. A token must never appear in
//! logs or `Debug` output.

use std::sync::Arc;

use arc_swap::ArcSwap;
use aws_lc_rs::constant_time::verify_slices_are_equal;
use aws_lc_rs::{digest, hmac, rand};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use holdfast_api_types::errors::Code;
use holdfast_base::limits::TOKEN_BYTES;
use holdfast_base::types::{AgentId, PartyId, SessionId, Time};
use holdfast_mail::credentials::Credential;
use holdfast_runtime::Runtime;
use holdfast_store::status::{KeyRing, RETIRED_KEY_RETENTION_MS, StatusCell, StoreStatus};

use super::grant::{Grant, StaffCredential};
use super::renewal::Renewal;

const TAG_BYTES: usize = 32;

/// What a token authorizes.
#[derive(Clone, PartialEq, Eq)]
pub enum Claim {
    /// A customer's participation in one session.
    Customer { session: SessionId, party: PartyId },
    /// A signed-in agent or supervisor.
    Staff {
        agent: AgentId,
        device: String,
        /// A fingerprint of the password or other sign-in method. The token becomes invalid when this
        /// fingerprint no longer matches.
        sign_in_fingerprint: u64,
        /// The time until which the token can be renewed. Set only if the token's lifetime is shorter than a
        /// working day.
        renewable_until: Option<Time>,
    },
    /// The right to join one session as its customer.
    Invitation {
        session: SessionId,
        /// The nickname that the inviter gave.
        nick: Option<String>,
    },
    /// The right to download one file.
    File(SharedFile),
    /// The token in a resume link. The client exchanges this token for [`Self::Resumed`].
    Resume { session: SessionId, party: PartyId },
    /// Like [`Self::Customer`], but without the right to reopen the conversation.
    Resumed { session: SessionId, party: PartyId },
    /// The right to unsubscribe from the emails that carry a conversation's resume links.
    Unsubscribe { session: SessionId, party: PartyId },
    /// A token that is bound to an email's recipient. `address` is the hash of the recipient's address.
    Emailed { session: SessionId, party: PartyId, address: u64, purpose: Purpose },
    /// The right to rate a conversation while its email address has this hash, or with 0 on an email channel.
    Rating { session: SessionId, party: PartyId, address: u64 },
}

/// The kind of claim that a [`Claim::Emailed`] stands for. The discriminant is encoded in the token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    Resumed = 0,
    Resume = 1,
    Unsubscribe = 2,
}

/// The file that a download link refers to.
#[derive(Clone, PartialEq, Eq)]
pub struct SharedFile {
    pub session: SessionId,
    pub key: u128,
    pub bytes: u64,
    pub mime: String,
    pub name: String,
    /// The grant of the staff member who requested the link. The link works only while this grant is valid.
    pub grant: Option<Box<Grant>>,
    /// Set if the agent requested access to `session` on the basis of another conversation of the same
    /// customer. This field names that other conversation. The link works only while the agent handles it.
    pub through_session: Option<SessionId>,
}

impl Claim {
    const fn credential(&self) -> Credential {
        match self {
            Self::Customer { .. } => Credential::Customer,
            Self::Staff { .. } => Credential::Staff,
            Self::Invitation { .. } => Credential::Invitation,
            Self::File(_) => Credential::File,
            Self::Resume { .. } => Credential::Resume,
            Self::Resumed { .. } => Credential::Resumed,
            Self::Unsubscribe { .. } => Credential::Unsubscribe,
            Self::Emailed { .. } => Credential::Emailed,
            Self::Rating { .. } => Credential::Rating,
        }
    }
}

impl std::fmt::Debug for Claim {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        std::fmt::Debug::fmt(&self.credential(), f)
    }
}

/// Signs and verifies tokens.
pub struct Signer {
    customer_key: ArcSwap<hmac::Key>,
    staff_key: hmac::Key,
    rotation: Option<(StatusCell, Arc<dyn Runtime>)>,
}

impl std::fmt::Debug for Signer {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Signer")
    }
}

impl Signer {
    /// Creates a signer from a cluster's secret. The signer uses derived keys and never the secret itself, so
    /// that no other use of the secret can produce a valid token.
    #[must_use]
    pub fn new(secret: &[u8; 32]) -> Self {
        let customer_key = ArcSwap::from_pointee(hmac_key(&customers_key(secret)));
        Self {
            customer_key,
            staff_key: hmac_key(&derive_key(secret, b"holdfast staff token v1")),
            rotation: None,
        }
    }

    /// A signer that has only the customer key. The staff key is random, so this signer can neither verify
    /// nor issue the cluster's staff tokens.
    #[must_use]
    pub fn for_customers(customers: &[u8; 32]) -> Self {
        Self {
            customer_key: ArcSwap::from_pointee(hmac_key(customers)),
            staff_key: hmac_key(&random_secret()),
            rotation: None,
        }
    }

    /// Makes the signer follow key rotations. By default, a signer uses only the keys derived from the
    /// cluster's secret.
    #[must_use]
    pub fn with_rotation(self, status: StatusCell, runtime: Arc<dyn Runtime>) -> Self {
        Self { rotation: Some((status, runtime)), ..self }
    }

    /// Replaces the customer key.
    pub fn set_customer_key(&self, customers: &[u8; 32]) {
        self.customer_key.store(Arc::new(hmac_key(customers)));
    }

    /// Derives 128 bits from the inputs. Every node computes the same value, and nobody without the key can
    /// predict it. The value changes when the keys are rotated or a backup is restored. Never put the value
    /// in a link. The server redacts only [`Credential`] tokens from incoming text, so it would store the
    /// value when a user pastes the link into a message.
    #[must_use]
    pub fn derive(&self, purpose: &'static str, parts: &[&str]) -> u128 {
        self.with_key(Credential::Staff, |key| derive_with(key, purpose, parts))
    }

    /// Calls `run` with the current signing key for this kind of token.
    fn with_key<T>(&self, kind: Credential, run: impl FnOnce(&hmac::Key) -> T) -> T {
        let rotated = self
            .rotation
            .as_ref()
            .and_then(|(status, runtime)| key_ring(&status.get(), kind).signing_secret(runtime.now()));
        self.with_secret(kind, rotated, run)
    }

    /// Whether `verify` succeeds with any key that is valid for this kind of token. Also tries the keys that
    /// expired within the last `grace_ms` milliseconds.
    fn verify_with_any_key(
        &self,
        kind: Credential,
        grace_ms: u64,
        verify: impl Fn(&hmac::Key) -> bool,
    ) -> bool {
        let Some((status, runtime)) = &self.rotation else { return self.with_secret(kind, None, verify) };
        let now = Time(runtime.now().0.saturating_sub(grace_ms));
        key_ring(&status.get(), kind).accepts(now, |rotated| self.with_secret(kind, rotated, &verify))
    }

    fn with_secret<T>(
        &self,
        kind: Credential,
        rotated: Option<[u8; 32]>,
        run: impl FnOnce(&hmac::Key) -> T,
    ) -> T {
        match (kind, rotated) {
            (Credential::Staff, None) => run(&self.staff_key),
            (Credential::Staff, Some(secret)) => run(&hmac_key(&secret)),
            (_, None) => run(&self.customer_key.load()),
            (_, Some(secret)) => run(&hmac_key(&customers_key(&secret))),
        }
    }

    /// Signs a token for `claim`. The token is valid until `expires`.
    #[must_use]
    pub fn sign(&self, claim: &Claim, expires: Time) -> String {
        let kind = claim.credential();
        kind.issue(expires.0, |bytes| {
            write_claim(bytes, claim);
            let tag = self.with_key(kind, |key| hmac::sign(key, bytes));
            bytes.extend_from_slice(tag.as_ref());
        })
    }

    /// Signs a token that is bound to `parts` but does not contain them. Verification requires the same
    /// `parts`.
    #[must_use]
    pub fn sign_detached(&self, kind: Credential, parts: &[&str], expires: Time) -> String {
        self.with_key(Credential::Staff, |key| detached_token(key, kind, parts, expires))
    }

    /// Whether [`Self::sign_detached`] produced `token` with a key that is still accepted.
    #[must_use]
    pub fn verify_detached(&self, token: &str, kind: Credential, parts: &[&str], expires: Time) -> bool {
        self.verify_with_any_key(Credential::Staff, 0, |key| {
            verify_slices_are_equal(detached_token(key, kind, parts, expires).as_bytes(), token.as_bytes())
                .is_ok()
        })
    }

    /// Verifies a token's signature and expiry, and returns its claim and expiry time.
    pub fn verify(&self, token: &str, now: Time) -> Result<(Claim, Time), Code> {
        if token.len() > TOKEN_BYTES {
            return Err(Code::TokenInvalid);
        }
        let bytes = URL_SAFE_NO_PAD.decode(token).map_err(|_| Code::TokenInvalid)?;
        let cut = bytes.len().checked_sub(TAG_BYTES).ok_or(Code::TokenInvalid)?;
        let (body, tag) = bytes.split_at(cut);
        let kind = body.first().copied().and_then(Credential::from_byte).ok_or(Code::TokenInvalid)?;
        // An unsubscribe link is harmless and must work from an old email, so accept retired keys for such a
        // link.
        let unsubscribes = kind == Credential::Unsubscribe
            || kind == Credential::Emailed && body.ends_with(&[Purpose::Unsubscribe as u8]);
        let grace_ms = if unsubscribes { RETIRED_KEY_RETENTION_MS } else { 0 };
        if !self.verify_with_any_key(kind, grace_ms, |key| hmac::verify(key, body, tag).is_ok()) {
            return Err(Code::TokenInvalid);
        }
        let (claim, expires) = read_claim(kind, &body[1..]).ok_or(Code::TokenInvalid)?;
        if expires <= now { Err(Code::TokenExpired) } else { Ok((claim, expires)) }
    }
}

fn key_ring(status: &StoreStatus, kind: Credential) -> &KeyRing {
    if kind == Credential::Staff { &status.staff_keys } else { &status.customer_keys }
}

fn detached_token(staff: &hmac::Key, kind: Credential, parts: &[&str], expires: Time) -> String {
    let secret = derive_with(staff, &format!("link {} {}", kind as u8, expires.0), parts);
    kind.issue(expires.0, |bytes| {
        bytes.extend_from_slice(digest::digest(&digest::SHA512, &secret.to_be_bytes()).as_ref());
        bytes.resize(kind.min_bytes(), 0);
    })
}

fn derive_with(staff: &hmac::Key, purpose: &str, parts: &[&str]) -> u128 {
    // The staff key also signs tokens. No token begins with `holdfast derived`, so no token's signature can
    // reveal the key derived here.
    let own = hmac::sign(staff, format!("holdfast derived {purpose}").as_bytes());
    let mut context = hmac::Context::with_key(&hmac::Key::new(hmac::HMAC_SHA256, own.as_ref()));
    for part in parts {
        context.update(&(part.len() as u64).to_be_bytes());
        context.update(part.as_bytes());
    }
    context.sign().as_ref().iter().take(16).fold(0, |bits, byte| (bits << 8) | u128::from(*byte))
}

/// A new secret from the system's random number generator.
pub fn random_secret() -> [u8; 32] {
    let mut secret = [0; 32];
    rand::fill(&mut secret).expect("a system without random numbers cannot run TLS or tokens");
    secret
}

/// Derives the key for customer tokens and invitations. Edges receive this key instead of the cluster's
/// secret.
#[must_use]
pub fn customers_key(secret: &[u8; 32]) -> [u8; 32] {
    derive_key(secret, b"holdfast token v1")
}

fn derive_key(secret: &[u8; 32], label: &[u8]) -> [u8; 32] {
    let root = hmac::Key::new(hmac::HMAC_SHA256, secret);
    let mut out = [0; 32];
    out.copy_from_slice(hmac::sign(&root, label).as_ref());
    out
}

fn hmac_key(bytes: &[u8; 32]) -> hmac::Key {
    hmac::Key::new(hmac::HMAC_SHA256, bytes)
}

fn write_claim(out: &mut Vec<u8>, claim: &Claim) {
    match claim {
        Claim::Customer { session, party }
        | Claim::Resume { session, party }
        | Claim::Resumed { session, party }
        | Claim::Unsubscribe { session, party } => {
            out.extend_from_slice(&session.0);
            out.extend_from_slice(&party.0.to_be_bytes());
        }
        Claim::Emailed { session, party, address, purpose } => {
            out.extend_from_slice(&session.0);
            out.extend_from_slice(&party.0.to_be_bytes());
            out.extend_from_slice(&address.to_be_bytes());
            out.push(*purpose as u8);
        }
        Claim::Rating { session, party, address } => {
            out.extend_from_slice(&session.0);
            out.extend_from_slice(&party.0.to_be_bytes());
            out.extend_from_slice(&address.to_be_bytes());
        }
        Claim::Staff { agent, device, sign_in_fingerprint: fingerprint, renewable_until: until } => {
            out.extend_from_slice(&fingerprint.to_be_bytes());
            write_text(out, &agent.0);
            write_text(out, device);
            until.iter().for_each(|until| out.extend_from_slice(&until.0.to_be_bytes()));
        }
        Claim::Invitation { session, nick } => {
            out.extend_from_slice(&session.0);
            if let Some(nick) = nick {
                write_text(out, nick);
            }
        }
        Claim::File(file) => {
            out.extend_from_slice(&file.session.0);
            out.extend_from_slice(&file.key.to_be_bytes());
            out.extend_from_slice(&file.bytes.to_be_bytes());
            write_text(out, &file.mime);
            write_text(out, &file.name);
            file.grant.iter().for_each(|grant| write_grant(out, grant));
            file.through_session.iter().for_each(|session| out.extend_from_slice(&session.0));
        }
    }
}

fn write_grant(out: &mut Vec<u8>, grant: &Grant) {
    out.extend_from_slice(&grant.rights_fingerprint.to_be_bytes());
    match &grant.credential {
        StaffCredential::ApiKey { name, key_fingerprint: fingerprint } => {
            out.extend_from_slice(&fingerprint.to_be_bytes());
            write_text(out, name);
        }
        StaffCredential::Agent { agent, device, renewal } => {
            out.extend_from_slice(&renewal.fingerprint.to_be_bytes());
            write_text(out, &agent.0);
            write_text(out, device);
            out.extend_from_slice(&renewal.renewable_until.0.to_be_bytes());
            out.push(u8::from(renewal.is_short_lived));
        }
    }
}

fn read_grant(rest: &mut &[u8]) -> Option<Grant> {
    let rights = u64::from_be_bytes(take(rest)?);
    let fingerprint = u64::from_be_bytes(take(rest)?);
    let name = take_text(rest)?;
    if rest.is_empty() {
        return Some(Grant {
            credential: StaffCredential::ApiKey { name, key_fingerprint: fingerprint },
            rights_fingerprint: rights,
            expires_at: None,
        });
    }
    let device = take_text(rest)?;
    let until = Time(u64::from_be_bytes(take(rest)?));
    let renewal = Renewal { fingerprint, renewable_until: until, is_short_lived: take::<1>(rest)? == [1] };
    Some(Grant {
        credential: StaffCredential::Agent { agent: AgentId(name), device, renewal },
        rights_fingerprint: rights,
        expires_at: Some(until),
    })
}

fn write_text(out: &mut Vec<u8>, text: &str) {
    let length = u16::try_from(text.len()).unwrap_or(u16::MAX);
    out.extend_from_slice(&length.to_be_bytes());
    out.extend_from_slice(&text.as_bytes()[..usize::from(length)]);
}

fn read_claim(kind: Credential, mut rest: &[u8]) -> Option<(Claim, Time)> {
    let expires = Time(u64::from_be_bytes(take(&mut rest)?));
    let claim = match kind {
        Credential::Customer | Credential::Resume | Credential::Resumed | Credential::Unsubscribe => {
            let session = SessionId(take(&mut rest)?);
            let party = PartyId(u32::from_be_bytes(take(&mut rest)?));
            match kind {
                Credential::Resume => Claim::Resume { session, party },
                Credential::Resumed => Claim::Resumed { session, party },
                Credential::Unsubscribe => Claim::Unsubscribe { session, party },
                _ => Claim::Customer { session, party },
            }
        }
        Credential::Emailed => Claim::Emailed {
            session: SessionId(take(&mut rest)?),
            party: PartyId(u32::from_be_bytes(take(&mut rest)?)),
            address: u64::from_be_bytes(take(&mut rest)?),
            purpose: match take(&mut rest)? {
                [0] => Purpose::Resumed,
                [1] => Purpose::Resume,
                [2] => Purpose::Unsubscribe,
                [_] => return None,
            },
        },
        Credential::Rating => Claim::Rating {
            session: SessionId(take(&mut rest)?),
            party: PartyId(u32::from_be_bytes(take(&mut rest)?)),
            address: u64::from_be_bytes(take(&mut rest)?),
        },
        Credential::Staff => Claim::Staff {
            sign_in_fingerprint: u64::from_be_bytes(take(&mut rest)?),
            agent: AgentId(take_text(&mut rest)?),
            device: take_text(&mut rest)?,
            renewable_until: if rest.is_empty() {
                None
            } else {
                Some(Time(u64::from_be_bytes(take(&mut rest)?)))
            },
        },
        Credential::Invitation => {
            let session = SessionId(take(&mut rest)?);
            let nick = if rest.is_empty() { None } else { Some(take_text(&mut rest)?) };
            Claim::Invitation { session, nick }
        }
        Credential::File => Claim::File(SharedFile {
            session: SessionId(take(&mut rest)?),
            key: u128::from_be_bytes(take(&mut rest)?),
            bytes: u64::from_be_bytes(take(&mut rest)?),
            mime: take_text(&mut rest)?,
            name: take_text(&mut rest)?,
            grant: if rest.is_empty() { None } else { Some(Box::new(read_grant(&mut rest)?)) },
            through_session: if rest.is_empty() { None } else { Some(SessionId(take(&mut rest)?)) },
        }),
        Credential::Account => return None,
    };
    rest.is_empty().then_some((claim, expires))
}

fn take<const N: usize>(rest: &mut &[u8]) -> Option<[u8; N]> {
    let (head, tail) = rest.split_first_chunk::<N>()?;
    *rest = tail;
    Some(*head)
}

fn take_text(rest: &mut &[u8]) -> Option<String> {
    let length = usize::from(u16::from_be_bytes(take(rest)?));
    let (head, tail) = rest.split_at_checked(length)?;
    *rest = tail;
    String::from_utf8(head.to_vec()).ok()
}
