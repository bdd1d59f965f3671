//! Hashes and verifies agents' passwords with Argon2id. Hashing runs on blocking threads. Each hash needs 19
//! MiB of memory, so only a few run at a time. Verification takes the same time for known and unknown agents.

use argon2::password_hash::phc::PasswordHash;
use argon2::password_hash::{Error as HashError, PasswordHasher as _, PasswordVerifier};
use argon2::{Argon2, Params};
use aws_lc_rs::digest::{SHA256, digest};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::{CONCURRENT_PASSWORD_CHECKS, QUEUED_PASSWORD_CHECKS_MAX};
use holdfast_text::normalize::to_nfc;
use tokio::sync::Semaphore;

/// A hash that matches no password. Its Argon2 parameters are those of `holdfast hash-password`.
const DUMMY_HASH: &str = "$argon2id$v=19$m=19456,t=2,p=1$c2FsdHNhbHRzYWx0c2FsdA$\
                      1QYpT5NC3VV7Zc0gn8TyV0FTm2Y3GbmNBUwjYXh7b5E";

/// The shortest password that is accepted, in characters.
pub const PASSWORD_CHARS_MIN: usize = 8;

/// The Argon2 parameters for temporary passwords. One request may generate thousands of passwords, so hashing
/// must be fast. A slow hash is unnecessary, because each password has 100 random bits.
const TEMPORARY_PARAMS: Params = match Params::new(32, 1, 1, None) {
    Ok(params) => params,
    Err(_) => panic!("the Argon2 parameters are invalid"),
};
/// The alphabet of temporary passwords. It omits `i`, `l`, `o` and `u`, which are easily misread.
const TEMPORARY_ALPHABET: &[u8; 32] = b"0123456789abcdefghjkmnpqrstvwxyz";

/// A generated password and its hash. An admin gives the password to a user, and the hash is stored as
/// `password_hash`.
#[derive(Clone, PartialEq, Eq)]
pub struct TemporaryPassword {
    /// Four groups of five characters, such as `7k2mq-x9d4h-03bzr-tn6wf`.
    pub password: String,
    pub hash: String,
}

/// Derives a temporary password from 128 secret random bits. The same bits give the same password and hash.
/// The function takes only microseconds.
#[must_use]
pub fn derive_temporary(random: u128) -> TemporaryPassword {
    let password = format_in_groups(random);
    let salt = digest(&SHA256, &random.to_be_bytes());
    let hash =
        Argon2::from(TEMPORARY_PARAMS).hash_password_with_salt(password.as_bytes(), &salt.as_ref()[..16]);
    TemporaryPassword {
        hash: hash.expect("the parameters and the salt's length are constant").to_string(),
        password,
    }
}

/// Formats 100 bits of `random` as four groups of five characters.
pub(super) fn format_in_groups(random: u128) -> String {
    let character = |index: usize| char::from(TEMPORARY_ALPHABET[(random >> (5 * index)) as usize % 32]);
    let groups: Vec<String> =
        (0..4).map(|group| (5 * group..5 * group + 5).map(character).collect()).collect();
    groups.join("-")
}

/// Hashes a password that a user chose, and returns the hash in PHC format. Blocks for about 50 ms.
pub fn hash(password: &str) -> Result<String, HashError> {
    Ok(Argon2::default().hash_password(to_nfc(password).as_bytes())?.to_string())
}

/// Verifies and hashes passwords, a few at a time.
#[derive(Debug)]
pub struct Passwords {
    running: Semaphore,
    admitted: Semaphore,
}

impl Default for Passwords {
    fn default() -> Self {
        Self {
            running: Semaphore::new(CONCURRENT_PASSWORD_CHECKS),
            admitted: Semaphore::new(CONCURRENT_PASSWORD_CHECKS + QUEUED_PASSWORD_CHECKS_MAX),
        }
    }
}

impl Passwords {
    /// Whether the password matches the hash. Pass `None` as `hash` for an unknown agent; the result is then
    /// `false`.
    pub async fn verify(&self, hash: Option<String>, password: String) -> Result<bool, Problem> {
        self.run(move || {
            let is_match = hash.as_deref().is_some_and(|hash| matches(hash, &password));
            // Take as long as a normal verification. Otherwise the response time would reveal which names are
            // unknown and which accounts have a temporary password.
            if hash.as_deref().is_none_or(is_temporary) {
                std::hint::black_box(matches(DUMMY_HASH, &password));
            }
            is_match
        })
        .await
    }

    /// Hashes a password that a user chose.
    pub async fn hash(&self, password: String) -> Result<String, Problem> {
        self.run(move || hash(&password)).await?.map_err(|error| {
            tracing::error!(%error, "cannot hash a password");
            Code::Internal.into()
        })
    }

    async fn run<T: Send + 'static>(&self, work: impl FnOnce() -> T + Send + 'static) -> Result<T, Problem> {
        let Ok(_admitted) = self.admitted.try_acquire() else {
            return Err(crate::http::meter::reject_as_busy("sign_ins", 2_000));
        };
        let _running = self.running.acquire().await.map_err(|_| Problem::from(Code::Closing))?;
        spawn_blocking(work).await.ok_or_else(|| Code::Internal.into())
    }
}

fn is_temporary(hash: &str) -> bool {
    let params = PasswordHash::new(hash).ok().and_then(|hash| Params::try_from(&hash).ok());
    params.is_some_and(|params| params.m_cost() == TEMPORARY_PARAMS.m_cost())
}

fn matches(hash: &str, password: &str) -> bool {
    let Ok(hash) = PasswordHash::new(hash) else { return false };
    let verify = |password: &str| Argon2::default().verify_password(password.as_bytes(), &hash).is_ok();
    // Keyboards produce accented characters in either composed or decomposed form.
    let composed = to_nfc(password);
    verify(password) || (composed != password && verify(&composed))
}

#[expect(clippy::disallowed_methods, reason = "hashing blocks for 50 ms; the semaphores limit concurrency")]
async fn spawn_blocking<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> Option<T> {
    tokio::task::spawn_blocking(work).await.ok()
}
