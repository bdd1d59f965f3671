//! Classifies the `command_status` of a response.

use holdfast_channel_adapters::{ErrorClass, FailureReason};

pub(crate) const OK: u32 = 0x00;
pub(crate) const INVALID_COMMAND: u32 = 0x03;
/// The SMS center must deliver the message again later.
pub(crate) const TEMPORARY_ERROR: u32 = 0x64;
/// The SMS center must not deliver the message again.
pub(crate) const PERMANENT_ERROR: u32 = 0x65;

/// Why a bind was rejected. The class is always temporary, so messages wait while the operator fixes it.
pub(crate) fn bind_failure(status: u32) -> FailureReason {
    let reason = match status {
        0x0E | 0x0F | 0x53 => {
            FailureReason::new(ErrorClass::AuthExpired, "The SMS center rejected the credentials.")
                .with_fix("Check `system_id`, `password` and `system_type`.")
        }
        0x05 => FailureReason::new(ErrorClass::Transient, "The SMS center allows no further bind.")
            .with_fix("Ask the provider for one transceiver bind per node."),
        _ => FailureReason::new(ErrorClass::Transient, "The SMS center rejected the bind.").with_fix(
            "Check the credentials, and that the provider allows this node's IP address and one transceiver \
             bind per node.",
        ),
    };
    reason.with_code(status_code(status))
}

pub(crate) fn submission_failure(status: u32) -> FailureReason {
    let reason = match status {
        0x0E | 0x0F => return bind_failure(status),
        0x14 | 0x58 => {
            FailureReason::new(ErrorClass::RateLimited, "The SMS center's rate limit was reached.")
                .with_fix("Lower the channel's `rate`.")
        }
        0x08 => FailureReason::ambiguous("The SMS center reported a system error."),
        0x04 | TEMPORARY_ERROR => {
            FailureReason::new(ErrorClass::Transient, "The SMS center is temporarily unavailable.")
        }
        0x0B | 0x50 | 0x51 => {
            FailureReason::new(ErrorClass::RecipientUnreachable, "The recipient's number is invalid.")
        }
        0x0A | 0x48 | 0x49 => {
            FailureReason::new(ErrorClass::ConfigError, "The SMS center rejected the sender.")
                .with_fix("Set `from` to a number or name that the provider has registered for this account.")
        }
        0x01 | 0x43 | 0x104 => FailureReason::new(
            ErrorClass::ContentRejected,
            "The SMS center rejected the length or the encoding.",
        ),
        _ => FailureReason::new(ErrorClass::Unexpected, "The SMS center rejected the message."),
    };
    reason.with_code(status_code(status))
}

fn status_code(status: u32) -> String {
    format!("0x{status:08X}")
}
