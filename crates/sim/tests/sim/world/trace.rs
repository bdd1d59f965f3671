//! A run's trace: a hash of all events, and a bounded number of the latest lines.

use std::collections::VecDeque;

const LINES_MAX: usize = 400;

pub(super) struct Trace {
    hash: u64,
    poll_count: u64,
    lines: VecDeque<String>,
}

impl Default for Trace {
    fn default() -> Self {
        Self { hash: 0xcbf2_9ce4_8422_2325, poll_count: 0, lines: VecDeque::new() }
    }
}

impl Trace {
    pub(super) fn record_poll(&mut self, now: u64, task: u64) {
        self.poll_count += 1;
        self.mix(&now.to_le_bytes());
        self.mix(&task.to_le_bytes());
    }

    pub(super) fn record_line(&mut self, now: u64, line: &str) {
        self.mix(line.as_bytes());
        if self.lines.len() == LINES_MAX {
            self.lines.pop_front();
        }
        self.lines.push_back(format!("{:>10.3} s  {line}", now as f64 / 1e9));
    }

    pub(super) fn hash(&self) -> (u64, u64) {
        (self.hash, self.poll_count)
    }

    pub(super) fn lines(&self) -> Vec<String> {
        self.lines.iter().cloned().collect()
    }

    /// FNV-1a.
    fn mix(&mut self, bytes: &[u8]) {
        for byte in bytes {
            self.hash = (self.hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3);
        }
    }
}
