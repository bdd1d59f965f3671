//! Stores the refresh token with which a provider has replaced the configured one. The row's name and key are
//! derived from the configured token, so the store alone does not reveal it, and a newly configured one starts afresh.

use aws_lc_rs::hmac;
use bytes::Bytes;
use holdfast_encryption::cipher::NonceCipher;
use holdfast_store::journal::record::index_partition;
use holdfast_store::rows::{Batch, Mutation, Slice, Table};

use crate::channels::Channels;

impl Channels {
    /// `None` if there is none, or the store is unavailable.
    pub(crate) async fn latest_refresh_token(&self, configured: &str) -> Option<String> {
        let (partition, cipher) = partition_and_cipher(configured);
        let slice = Slice {
            table: Table::RecordIndex,
            partition,
            from: Bytes::new(),
            to: None,
            limit: 1,
            bytes_max: holdfast_base::limits::STORE_PAGE_BYTES,
            reverse: false,
        };
        let stored = self.activity.rows.read(slice).await.ok()?.rows.into_iter().next()?;
        String::from_utf8(cipher.decrypt(&stored.value)?).ok()
    }

    pub(crate) async fn save_refresh_token(&self, configured: &str, latest: &str) {
        let (partition, cipher) = partition_and_cipher(configured);
        let put = Mutation::Put {
            table: Table::RecordIndex,
            partition,
            clustering: Bytes::from_static(b"latest"),
            value: cipher.encrypt(self.runtime.random(), latest.as_bytes()).into(),
            timestamp: i64::try_from(self.runtime.now().0).unwrap_or(i64::MAX),
        };
        if self.activity.rows.write(Batch { mutations: vec![put] }).await.is_err() {
            tracing::warn!("cannot store a channel's renewed token");
        }
    }
}

fn partition_and_cipher(configured: &str) -> (Bytes, NonceCipher) {
    let key = hmac::Key::new(hmac::HMAC_SHA256, configured.as_bytes());
    let derive = |purpose: &[u8]| {
        hmac::sign(&key, purpose).as_ref()[..16]
            .iter()
            .fold(0_u128, |all, byte| (all << 8) | u128::from(*byte))
    };
    (
        index_partition("channel:refresh", &format!("{:032x}", derive(b"name"))),
        NonceCipher::aes_128(derive(b"key")),
    )
}
