//! Credit-based flow control for streams. Any remaining credit allows one item of any size, so an item larger
//! than the window cannot block its stream.

use parking_lot::Mutex;
use tokio::sync::Notify;

#[derive(Debug)]
struct Balance {
    items: i64,
    bytes: i64,
}

/// A stream's remaining credit. Only one producer may wait on it.
#[derive(Debug)]
pub(super) struct Credit {
    balance: Mutex<Balance>,
    granted: Notify,
}

impl Credit {
    /// Starts with the credit that the reader granted when it opened the stream.
    pub(super) fn new(items: u32, bytes: u32) -> Self {
        Self {
            balance: Mutex::new(Balance { items: items.into(), bytes: bytes.into() }),
            granted: Notify::new(),
        }
    }

    pub(super) fn grant(&self, items: u32, bytes: u32) {
        let mut left = self.balance.lock();
        left.items = left.items.saturating_add(items.into());
        left.bytes = left.bytes.saturating_add(bytes.into());
        drop(left);
        self.granted.notify_one();
    }

    /// Waits for credit and takes what one item of `size` bytes needs.
    pub(super) async fn take(&self, size: usize) {
        while !self.try_take(size) {
            self.granted.notified().await;
        }
    }

    fn try_take(&self, size: usize) -> bool {
        let mut left = self.balance.lock();
        if left.items <= 0 || left.bytes <= 0 {
            return false;
        }
        left.items -= 1;
        left.bytes -= i64::try_from(size).unwrap_or(i64::MAX);
        true
    }
}

#[cfg(test)]
mod tests {
    //! Credit accounting.

    use super::*;

    #[test]
    fn an_oversized_item_overdraws_the_credit_and_blocks_the_next() {
        let credit = Credit::new(10, 100);
        assert!(credit.try_take(1000));
        assert!(!credit.try_take(1));
        credit.grant(1, 900);
        assert!(!credit.try_take(1), "no credit is available yet");
        credit.grant(0, 100);
        assert!(credit.try_take(1));
    }

    #[test]
    fn items_without_bytes_use_up_the_credit_for_items() {
        let credit = Credit::new(2, 100);
        assert!(credit.try_take(0) && credit.try_take(0));
        assert!(!credit.try_take(0));
    }
}
