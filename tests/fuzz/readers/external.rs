//! The responses of identity providers and virus scanners.

use std::sync::LazyLock;

use holdfast_api::auth::oidc::Claims;
use holdfast_config::center::{Center, Source, parse};
use holdfast_files::scanner::{self, Verdict};

use super::FuzzTarget;

pub const READERS: [(&str, FuzzTarget); 2] = [("identity-claims", claims), ("scanner-responses", verdict)];

static CENTER: LazyLock<Center> = LazyLock::new(|| {
    let demo = Source { name: "demo.toml", text: include_str!("../../../config/demo.toml") };
    let text = "[sign_in.company]\nissuer = 'https://login.example.com'\nclient = 'holdfast'\nsecret = 's'\n\
                groups = 'realm_access.roles'";
    parse(&[demo, Source { name: "sign-in.toml", text }]).expect("a valid configuration")
});

/// The input is an ID token's claims, a tab, and the UserInfo response.
fn claims(bytes: &[u8]) {
    let mut parts = bytes.splitn(2, |byte| *byte == b'\t');
    let Some(Ok(mut claims)) = parts.next().map(serde_json::from_slice::<Claims>) else { return };
    let settings = &CENTER.sign_in["company"];
    if let Some(Ok(info)) =
        parts.next().map(serde_json::from_slice).filter(|_| claims.is_incomplete(settings))
    {
        claims.merge_user_info(info);
    }
    if let Ok(identity) = claims.identity(settings) {
        assert!(identity.agent.0.is_ascii() && !identity.nick.contains(char::is_control));
    }
}

fn verdict(bytes: &[u8]) {
    let response = String::from_utf8_lossy(bytes);
    let is_clean = scanner::parse_verdict(&response) == Ok(Verdict::Clean);
    assert!(!is_clean || response.contains("OK") && !response.contains("FOUND"));
}
