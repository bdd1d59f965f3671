//! The rules of the second factor: time-based codes (RFC 6238) and recovery codes. The caller stores the
//! changed row before it acts on a result.

use aws_lc_rs::constant_time::verify_slices_are_equal;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::AttemptRate;
use holdfast_base::types::Time;
use holdfast_config::center::version::text_hash;
use holdfast_config_store::accounts::security::AccountSecurity;
use holdfast_runtime::Runtime;
use totp_rs::{Builder, Secret};

use super::app_secret::SecretCipher;
use super::password::format_in_groups;

/// The rate limit on wrong codes for one account, across all nodes.
const WRONG_CODE_LIMIT: AttemptRate = AttemptRate { burst: 5, refill_ms: 300_000 };
/// How far a request's time may lag behind that of a request which was stored before it.
const TIME_SKEW_MS: u64 = 30_000;
const RECOVERY_CODE_COUNT: usize = 10;
/// The size of an authenticator secret (160 bits), in bytes and in Base32 characters.
const SECRET_BYTES: usize = 20;
const SECRET_CHARS: usize = 32;
/// Only this many characters of a typed code are read.
const CODE_CHARS_MAX: usize = 64;

/// A secret for an authenticator app, in Base32.
pub fn new_secret(runtime: &dyn Runtime) -> String {
    let bytes = [runtime.random().to_be_bytes(), runtime.random().to_be_bytes()].concat();
    Secret::from(&bytes[..SECRET_BYTES]).to_base32()
}

/// A set of recovery codes, each with 100 random bits.
pub fn new_recovery_codes(runtime: &dyn Runtime) -> Vec<String> {
    (0..RECOVERY_CODE_COUNT).map(|_| format_in_groups(runtime.random())).collect()
}

/// The TOTP time step that `code` matches. Only the current step and the two adjacent steps are accepted.
pub fn matching_time_step(secret: &str, code: &str, now: Time) -> Option<u64> {
    if secret.len() != SECRET_CHARS {
        return None;
    }
    let totp = Builder::new().with_secret(Secret::try_from_base32(secret).ok()?).build().ok()?;
    totp.check(&normalize(code), now.0 / 1_000)
}

/// Whether this is the account's secret.
pub fn has_secret(row: &AccountSecurity, cipher: &SecretCipher<'_>, secret: &str) -> bool {
    let own = row.totp_secret.as_deref().and_then(|stored| cipher.decrypt(stored).ok());
    own.is_some_and(|own| verify_slices_are_equal(own.as_bytes(), secret.as_bytes()).is_ok())
}

/// Consumes a code from the authenticator app or a recovery code. A wrong code counts against the rate limit.
/// Always succeeds if the account has no second factor. Recovery codes work without the encryption key.
pub fn consume_code(
    row: &mut AccountSecurity,
    cipher: &SecretCipher<'_>,
    code: Option<&str>,
    now: Time,
) -> Result<(), Problem> {
    let Some(stored) = &row.totp_secret else { return Ok(()) };
    let code = code.ok_or(Code::SecondFactorRequired)?;
    let if_wrong = count_against_limit(row.guess_limit_clears_at, WRONG_CODE_LIMIT, now)?;
    let hash = recovery_hash(code);
    if row.recovery_code_hashes.contains(&hash) {
        row.recovery_code_hashes.retain(|unused| *unused != hash);
        row.mark_factor_changed(now);
    } else {
        let secret = cipher.decrypt(stored)?;
        let Some(step) = matching_time_step(&secret, code, now).filter(|step| *step > row.last_totp_step)
        else {
            row.guess_limit_clears_at = if_wrong;
            return Err(Code::WrongCode.into());
        };
        row.last_totp_step = step;
        // Re-encrypt the secret with the current key.
        if let Ok(stored) = cipher.encrypt(&secret) {
            row.totp_secret = Some(stored);
        }
    }
    row.guess_limit_clears_at = Time(0);
    Ok(())
}

/// Replaces all recovery codes.
pub fn set_recovery_codes(row: &mut AccountSecurity, codes: &[String], now: Time) {
    row.recovery_code_hashes = codes.iter().map(|code| recovery_hash(code)).collect();
    row.mark_factor_changed(now);
}

/// Removes the second factor.
pub fn remove(row: &mut AccountSecurity, now: Time) {
    (row.totp_secret, row.last_totp_step, row.guess_limit_clears_at) = (None, 0, Time(0));
    set_recovery_codes(row, &[], now);
}

/// Counts one event against a stored rate limit, and returns the new value of `clears_at`.
pub fn count_against_limit(clears_at: Time, limit: AttemptRate, now: Time) -> Result<Time, Problem> {
    match clears_at.since(now.plus((limit.burst - 1) * limit.refill_ms)) {
        0..=TIME_SKEW_MS => Ok(clears_at.max(now).plus(limit.refill_ms)),
        wait => Err(Problem::retry_after(Code::TooManyAttempts, wait)),
    }
}

fn recovery_hash(code: &str) -> String {
    text_hash(&normalize(code))
}

/// Codes are shown in groups, and may be typed with or without the separators.
fn normalize(code: &str) -> String {
    code.chars()
        .take(CODE_CHARS_MAX)
        .filter(char::is_ascii_alphanumeric)
        .map(|c| c.to_ascii_lowercase())
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_burst_is_admitted_whole_when_the_latest_request_is_stored_first() {
        let mut clears_at = Time(0);
        let times = (0..10).map(|index| Time(1_000_000 - index));
        let admitted = times.filter(|now| {
            count_against_limit(clears_at, WRONG_CODE_LIMIT, *now).map(|next| clears_at = next).is_ok()
        });
        assert_eq!(admitted.count(), 5);
    }
}
