//! Serializes WebSocket frames into one reused buffer.

use axum::extract::ws::{Message, Utf8Bytes};
use bytes::{BufMut, BytesMut};

use crate::json::frames::{CustomerServerFrame, StaffServerFrame};

/// Frames that wait for the next flush.
#[derive(Debug, Default)]
pub struct Out {
    buffer: BytesMut,
    /// The serialized frames, in order.
    pub frames: Vec<Message>,
}

/// Most frames are smaller than this.
const FRAME_BYTES: usize = 512;

impl Out {
    /// Adds a frame that both sockets carry.
    pub fn push(&mut self, frame: CustomerServerFrame<'_>) {
        self.push_staff(&StaffServerFrame::Common(frame));
    }

    /// Adds a frame of the staff socket.
    pub fn push_staff(&mut self, frame: &StaffServerFrame<'_>) {
        // Growing the buffer write by write would copy most frames several times.
        self.buffer.reserve(FRAME_BYTES);
        if serde_json::to_writer((&mut self.buffer).writer(), frame).is_err() {
            self.buffer.clear();
            return;
        }
        let bytes = self.buffer.split().freeze();
        if let Ok(text) = Utf8Bytes::try_from(bytes) {
            self.frames.push(Message::Text(text));
        }
    }

    /// Frees the buffers after a flush, because most sockets are idle most of the time.
    pub fn shrink(&mut self) {
        if self.buffer.capacity() > 0 {
            self.buffer = BytesMut::new();
        }
        if self.frames.capacity() > 8 {
            self.frames = Vec::new();
        }
    }
}
