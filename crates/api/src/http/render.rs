//! Serializes WebSocket frames and queues them for the next flush.

use axum::extract::ws::{Message, Utf8Bytes};
use holdfast_api_types::frames::{CustomerServerFrame, StaffServerFrame};

/// Frames that wait for the next flush.
#[derive(Debug, Default)]
pub struct FrameBuffer {
    pub frames: Vec<Message>,
}

const TYPICAL_FRAME_BYTES: usize = 512;

pub(crate) fn serialize(frame: &StaffServerFrame<'_>) -> Option<Utf8Bytes> {
    // Growing the buffer write by write would copy most frames several times.
    let mut buffer = Vec::with_capacity(TYPICAL_FRAME_BYTES);
    serde_json::to_writer(&mut buffer, frame).ok()?;
    Utf8Bytes::try_from(buffer).ok()
}

impl FrameBuffer {
    /// Adds a frame that both sockets carry.
    pub fn push(&mut self, frame: CustomerServerFrame<'_>) {
        self.push_staff(&StaffServerFrame::Common(frame));
    }

    /// Adds a frame of the staff socket.
    pub fn push_staff(&mut self, frame: &StaffServerFrame<'_>) {
        self.frames.extend(serialize(frame).map(Message::Text));
    }

    /// Frees a large queue after a flush, because most sockets are idle most of the time.
    pub fn shrink(&mut self) {
        if self.frames.capacity() > 8 {
            self.frames = Vec::new();
        }
    }
}
