//! The customer's current page, in a service with `track_page`. A URL often holds secrets, such as a reset
//! token in its query string, so only its origin and path are stored.

use crate::session::input::Act;

pub(super) const PAGE_KEY: &str = "customer.page";
const PAGE_CHARACTERS_MAX: usize = 512;

impl Act {
    /// Trims the page that this act reports, if any. `is_tracked` gets the service that a creation names.
    pub fn trim_page(&mut self, is_tracked: impl FnOnce(Option<&str>) -> bool) {
        let (data, service) = if let Self::Create { init, .. } = self {
            (&mut init.data, Some(init.service.as_str()))
        } else if let Self::ChangeUserdata { set, .. } = self {
            (set, None)
        } else {
            return;
        };
        if let Some(page) = data.get_mut(PAGE_KEY)
            && is_tracked(service)
        {
            *page = origin_and_path(page);
        }
    }
}

/// Also accepts a value that is not a URL, such as the name of a screen in an app.
fn origin_and_path(url: &str) -> String {
    let url = url.split(['?', '#']).next().unwrap_or_default().trim();
    let (scheme, rest) = url.split_at(url.find("//").map_or(0, |start| start + 2));
    let authority = if scheme.is_empty() { "" } else { rest.split('/').next().unwrap_or_default() };
    let host_and_path = &rest[authority.rfind('@').map_or(0, |at| at + 1)..];
    scheme.chars().chain(host_and_path.chars()).take(PAGE_CHARACTERS_MAX).collect()
}
