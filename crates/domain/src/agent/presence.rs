//! Which of an agent's devices are connected, and when each device was last seen. This information is kept
//! only in memory, so a takeover loses it.

use std::collections::BTreeMap;

use holdfast_base::limits;
use holdfast_base::types::Time;

use super::day::AgentDay;

/// The presence of an agent's devices. After a takeover, each device again has the full `AGENT_ABSENT_AFTER_MS`
/// to reconnect.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DevicePresence {
    devices: BTreeMap<String, DeviceActivity>,
    /// The time at which the presence was created. This time counts as the last activity of any device that
    /// is not in `devices`.
    created_at: Time,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct DeviceActivity {
    streams: u32,
    last_seen_at: Time,
}

impl DevicePresence {
    /// Creates the presence for a `day` that was just started or loaded. Every signed-in device counts as
    /// last seen at `now`.
    #[must_use]
    pub fn for_day(now: Time, day: &AgentDay) -> Self {
        let seen = DeviceActivity { streams: 0, last_seen_at: now };
        Self { devices: day.devices().keys().map(|device| (device.clone(), seen)).collect(), created_at: now }
    }

    /// Records that this device has opened a stream.
    pub fn on_connected(&mut self, device: &str, now: Time) {
        let seen = self.touch(device, now);
        seen.streams = seen.streams.saturating_add(1);
    }

    /// Records that one of this device's streams has ended.
    pub fn on_disconnected(&mut self, device: &str, now: Time) {
        let seen = self.touch(device, now);
        seen.streams = seen.streams.saturating_sub(1);
    }

    /// Records a request from this device.
    pub fn on_request(&mut self, device: &str, now: Time) {
        self.touch(device, now);
    }

    fn touch(&mut self, device: &str, now: Time) -> &mut DeviceActivity {
        if !self.devices.contains_key(device) && self.devices.len() >= limits::AGENT_TRACKED_DEVICES_MAX {
            // Bound the number of entries for devices that never signed in. Dropping the oldest entry is
            // safe, because a takeover drops all entries anyway.
            self.forget_oldest();
        }
        let seen = self.devices.entry(device.to_owned()).or_default();
        seen.last_seen_at = seen.last_seen_at.max(now);
        seen
    }

    fn forget_oldest(&mut self) {
        let idle = self.devices.iter().filter(|(_, seen)| seen.streams == 0);
        let oldest = idle.min_by_key(|(_, seen)| seen.last_seen_at).map(|(device, _)| device.clone());
        oldest.map(|device| self.devices.remove(&device));
    }

    /// When this device will count as absent, or `None` while it has a stream.
    pub(super) fn absent_at(&self, device: &str) -> Option<Time> {
        let seen = self
            .devices
            .get(device)
            .copied()
            .unwrap_or(DeviceActivity { streams: 0, last_seen_at: self.created_at });
        (seen.streams == 0).then(|| seen.last_seen_at.plus(limits::AGENT_ABSENT_AFTER_MS))
    }

    /// Drops the devices that are neither signed in nor connected.
    pub(super) fn drop_unused_devices(&mut self, day: &AgentDay) {
        self.devices.retain(|device, seen| seen.streams > 0 || day.devices().contains_key(device));
    }
}
