//! `chat.js` with the stored color and side of each service's button, so that a site draws the button without
//! another request.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use holdfast_config::center::{Center, Side};

use super::files::EmbeddedFile;

/// The text in the built script that the styles replace.
const PLACEHOLDER: &str = "window.holdfastButtonStyles";

/// The script for the last styles, so that it is compressed only once.
#[derive(Default)]
pub(super) struct Loader(Mutex<Option<(String, Arc<EmbeddedFile>)>>);

impl Loader {
    pub(super) fn script(&self, built: &EmbeddedFile, center: &Center) -> Arc<EmbeddedFile> {
        let styles = button_styles_json(center);
        let mut last = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, script)) = last.as_ref().filter(|(known, _)| *known == styles) {
            return Arc::clone(script);
        }
        let script = Arc::new(built.with_replaced(PLACEHOLDER, &styles));
        *last = Some((styles, Arc::clone(&script)));
        script
    }
}

/// A JSON object. Its keys are hashes, because anonymous clients get no list of service names.
fn button_styles_json(center: &Center) -> String {
    let styles = center.services.iter().filter_map(|(name, service)| {
        let appearance = service.appearance.as_ref()?;
        let side = match appearance.side {
            Side::Start => "start",
            Side::End => "",
        };
        Some((fnv1a(name).to_string(), [appearance.accent.as_deref().unwrap_or_default(), side]))
    });
    let styles: BTreeMap<String, [&str; 2]> = styles.collect();
    serde_json::json!(styles).to_string()
}

/// `web/src/loader/settings.ts` computes the same.
fn fnv1a(name: &str) -> u32 {
    name.bytes().fold(0x811c_9dc5_u32, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193))
}
