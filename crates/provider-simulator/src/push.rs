//! The push services: Web Push, FCM with its token endpoint, APNs, and a custom server.

use std::sync::LazyLock;

use aws_lc_rs::encoding::{AsDer, Pkcs8V1Der};
use aws_lc_rs::signature::{self, EcdsaKeyPair, KeyPair as _, RsaKeyPair, UnparsedPublicKey};
use aws_lc_rs::{aead, agreement, rsa};
use axum::response::Response;
use serde::Deserialize;
use serde_json::{Value, json};

use crate::consumer::{generic_error, generic_status};
use crate::crypto::{self, hmac_sha256};
use crate::http::{Failure, Request, authorize, require, respond, scalar_text, with_header};
use crate::server::injected_failure;
use crate::world::{World, now_ms};
use crate::{Simulator, Target};

const PROJECT: &str = "simulated-project";
const CLIENT_EMAIL: &str = "push@simulated-project.example.com";
const APNS_KEY_ID: &str = "SIMKEY0001";
const APNS_TEAM: &str = "SIMTEAM001";
const APNS_TOPIC: &str = "com.example.shop";
const PAYLOAD_BYTES_MAX: usize = 4_096;
const BROWSER_AUTH: &[u8] = b"simulated-secret";

/// Holdfast's keys, generated once per process. The P-256 key serves both VAPID and APNs.
static P256_KEY: LazyLock<EcdsaKeyPair> = LazyLock::new(|| {
    EcdsaKeyPair::generate(&signature::ECDSA_P256_SHA256_FIXED_SIGNING).expect("a P-256 key")
});
static RSA_KEY: LazyLock<RsaKeyPair> =
    LazyLock::new(|| RsaKeyPair::generate(rsa::KeySize::Rsa2048).expect("an RSA key"));

/// A push service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PushService {
    Web,
    Fcm,
    Apns,
    Custom,
}

/// A browser or an app that has subscribed to a push service.
#[derive(Clone)]
pub struct Device {
    simulator: Simulator,
    pub(crate) index: usize,
}

pub(crate) struct DeviceState {
    service: PushService,
    token: String,
    key: agreement::PrivateKey,
    public_key: Vec<u8>,
    vapid_key: Vec<u8>,
    registered: bool,
    pub notifications: Vec<Value>,
}

impl Simulator {
    /// The table `[push.SERVICE]`, to which further keys can be appended.
    pub fn push_toml(&self, service: PushService) -> String {
        let url = self.url();
        let host = self.url().trim_start_matches("http://");
        let key = pem(P256_KEY.to_pkcs8v1().expect("a PKCS #8 key").as_ref());
        match service {
            PushService::Web => {
                format!(
                    "[push.web]\nkey = {key:?}\nsubject = \"mailto:ops@example.com\"\nhosts = [\"{host}\"]\n"
                )
            }
            PushService::Fcm => {
                let der = AsDer::<Pkcs8V1Der<'_>>::as_der(&*RSA_KEY).expect("a PKCS #8 key");
                let account = json!({
                    "type": "service_account", "project_id": PROJECT, "client_email": CLIENT_EMAIL,
                    "private_key_id": "1", "private_key": pem(der.as_ref()),
                    "token_uri": format!("{url}/push/fcm/token"),
                });
                format!("[push.fcm]\naccount = '{account}'\napi_url = \"{url}/push/fcm\"\n")
            }
            PushService::Apns => format!(
                "[push.apns]\nkey = {key:?}\nkey_id = \"{APNS_KEY_ID}\"\nteam_id = \"{APNS_TEAM}\"\n\
                 topic = \"{APNS_TOPIC}\"\napi_url = \"{url}/push/apns\"\n"
            ),
            PushService::Custom => {
                format!(
                    "[push.custom]\nurl = \"{url}/push/custom\"\nsecret = \"{}\"\n",
                    crypto::standard_secret()
                )
            }
        }
    }

    /// Subscribes a new device.
    pub fn subscribe_device(&self, service: PushService) -> Device {
        let key = agreement::PrivateKey::generate(&agreement::ECDH_P256).expect("a P-256 key");
        let public_key = key.compute_public_key().expect("its public key").as_ref().to_vec();
        let token = crypto::hex(crypto::sha256(&public_key));
        let mut world = self.world();
        let notifications = Vec::new();
        let vapid_key = P256_KEY.public_key().as_ref().to_vec();
        world.devices.push(DeviceState {
            service,
            token,
            key,
            public_key,
            vapid_key,
            registered: true,
            notifications,
        });
        Device { simulator: self.clone(), index: world.devices.len() - 1 }
    }
}

impl Device {
    /// The body of `PUT /v1/sessions/{s}/push/{device}`.
    pub fn registration(&self) -> Value {
        let world = self.simulator.world();
        let DeviceState { service, token, public_key, .. } = &world.devices[self.index];
        match service {
            PushService::Web => json!({
                "kind": "web", "endpoint": format!("{}/push/web/{token}", world.url),
                "keys": {"p256dh": crypto::base64url(public_key), "auth": crypto::base64url(BROWSER_AUTH)},
            }),
            PushService::Fcm => json!({"kind": "fcm", "token": token}),
            PushService::Apns => json!({"kind": "apns", "token": token}),
            PushService::Custom => json!({"kind": "custom", "token": token}),
        }
    }

    /// Accepts this public VAPID key, instead of the one in [`Simulator::push_toml`].
    pub fn expect_vapid_key(&self, key: Vec<u8>) {
        self.simulator.world().devices[self.index].vapid_key = key;
    }

    /// The payloads that arrived, decrypted.
    pub fn notifications(&self) -> Vec<Value> {
        self.simulator.world().devices[self.index].notifications.clone()
    }

    /// From now on, its service reports it as gone.
    pub fn unregister(&self) {
        self.simulator.world().devices[self.index].registered = false;
    }
}

fn pem(der: &[u8]) -> String {
    let lines: Vec<String> = der.chunks(48).map(crypto::base64).collect();
    format!("-----BEGIN PRIVATE KEY-----\n{}\n-----END PRIVATE KEY-----\n", lines.join("\n"))
}

/// The response, and whether a notification was accepted.
pub(crate) fn handle(world: &mut World, request: &Request) -> (Response, bool) {
    let (service, token) = match request.segments()[..] {
        ["web", token] => (PushService::Web, token.to_owned()),
        ["fcm", "token"] => return (issue_token(world, request), false),
        ["fcm", "v1", "projects", PROJECT, "messages:send"] => {
            (PushService::Fcm, scalar_text(&request.params["message"]["token"]))
        }
        ["apns", "3", "device", token] => (PushService::Apns, token.to_owned()),
        ["custom"] => (PushService::Custom, scalar_text(&request.params["deviceId"])),
        _ => return (generic_error(&Failure::NotFound), false),
    };
    match notify(world, service, &token, request) {
        Ok(()) if service == PushService::Web => (respond(201, json!({})), true),
        Ok(()) => (respond(200, json!({"name": format!("projects/{PROJECT}/messages/1")})), true),
        Err(failure) => (error_response(service, &failure), false),
    }
}

fn notify(world: &mut World, service: PushService, token: &str, request: &Request) -> Result<(), Failure> {
    let is_addressed = |own: &DeviceState| own.service == service && own.token == token && own.registered;
    let index = world.devices.iter().position(is_addressed).ok_or(Failure::Unreachable)?;
    let payload = read_payload(world, &world.devices[index], request);
    let payload = payload.inspect_err(|failure| world.note_rejection("push", failure.detail()))?;
    injected_failure(world, Target::Push).map_or(Ok(()), Err)?;
    world.devices[index].notifications.push(payload);
    Ok(())
}

fn read_payload(world: &World, device: &DeviceState, request: &Request) -> Result<Value, Failure> {
    let fits = device.service == PushService::Custom || request.body.len() <= PAYLOAD_BYTES_MAX;
    require(fits, "the payload exceeds 4,096 bytes")?;
    match device.service {
        PushService::Web => {
            authorize(has_vapid(world, &device.vapid_key, request).unwrap_or(false))?;
            require(request.header("ttl").parse::<u32>().is_ok(), "the TTL header is required")?;
            require(request.header("content-encoding") == "aes128gcm", "the encoding must be aes128gcm")?;
            return decrypt(device, &request.body).ok_or(Failure::Invalid("cannot decrypt the JSON".into()));
        }
        PushService::Fcm => {
            authorize(request.bearer() == world.access_token(Target::Push))?;
            let data = request.params["message"]["data"].as_object();
            require(data.is_none_or(|data| data.values().all(Value::is_string)), "data must be strings")?;
        }
        PushService::Apns => {
            let (header, claims) =
                p256_jwt(P256_KEY.public_key().as_ref(), request.bearer()).ok_or(Failure::Unauthorized)?;
            authorize(header["kid"] == APNS_KEY_ID && claims["iss"] == APNS_TEAM)?;
            authorize(crypto::is_recent(claims["iat"].as_i64(), 3_600))?;
            require(request.header("apns-topic") == APNS_TOPIC, "apns-topic must be the bundle ID")?;
            require(request.header("apns-collapse-id").len() <= 64, "apns-collapse-id exceeds 64 bytes")?;
            require(request.params["aps"].is_object(), "aps is required")?;
        }
        PushService::Custom => authorize(crypto::has_standard_signature(request))?,
    }
    Ok(request.params.clone())
}

fn p256_jwt(key: &[u8], token: &str) -> Option<(Value, Value)> {
    let key = UnparsedPublicKey::new(&signature::ECDSA_P256_SHA256_FIXED, key);
    crypto::verified_jwt(token, "ES256", |signed, signature| key.verify(signed, signature).is_ok())
}

/// RFC 8292.
fn has_vapid(world: &World, key: &[u8], request: &Request) -> Option<bool> {
    let fields = request.header("authorization").strip_prefix("vapid ")?;
    let field = |name: &str| fields.split(',').find_map(|field| field.trim().strip_prefix(name));
    let (_, claims) = p256_jwt(key, field("t=")?)?;
    Some(
        field("k=")? == crypto::base64url(key)
            && claims["aud"] == world.url
            && claims["sub"].is_string()
            && (1..=86_400).contains(&(claims["exp"].as_i64()? - now_ms() / 1_000)),
    )
}

/// RFC 8291, for one record.
fn decrypt(device: &DeviceState, body: &[u8]) -> Option<Value> {
    let salt = body.get(..16)?;
    let sender = body.get(21..86)?;
    let record = body.get(86..)?;
    let peer = agreement::UnparsedPublicKey::new(&agreement::ECDH_P256, sender);
    let shared = agreement::agree(&device.key, peer, (), |secret| Ok(secret.to_vec())).ok()?;
    let hkdf =
        |salt: &[u8], key: &[u8], info: &[u8]| hmac_sha256(&hmac_sha256(salt, key), [info, &[1]].concat());
    let material =
        hkdf(BROWSER_AUTH, &shared, &[&b"WebPush: info\0"[..], &device.public_key, sender].concat());
    let key = hkdf(salt, &material, b"Content-Encoding: aes128gcm\0");
    let nonce = hkdf(salt, &material, b"Content-Encoding: nonce\0");
    let key = aead::LessSafeKey::new(aead::UnboundKey::new(&aead::AES_128_GCM, &key[..16]).ok()?);
    let nonce = aead::Nonce::try_assume_unique_for_key(&nonce[..12]).ok()?;
    let mut record = record.to_vec();
    let padded = key.open_in_place(nonce, aead::Aad::empty(), &mut record).ok()?;
    let delimiter = padded.iter().rposition(|byte| *byte != 0).filter(|at| padded[*at] == 2)?;
    serde_json::from_slice(&padded[..delimiter]).ok()
}

/// Google's OAuth endpoint for service accounts (RFC 7523).
fn issue_token(world: &mut World, request: &Request) -> Response {
    let key = UnparsedPublicKey::new(&signature::RSA_PKCS1_2048_8192_SHA256, RSA_KEY.public_key());
    let assertion = scalar_text(&request.params["assertion"]);
    let jwt = crypto::verified_jwt(&assertion, "RS256", |signed, tag| key.verify(signed, tag).is_ok());
    let valid = jwt.is_some_and(|(_, claims)| {
        claims["iss"] == CLIENT_EMAIL
            && claims["aud"] == request.url
            && claims["scope"].is_string()
            && crypto::is_recent(claims["iat"].as_i64(), crypto::CLOCK_TOLERANCE_SECS)
    });
    if !valid || request.params["grant_type"] != "urn:ietf:params:oauth:grant-type:jwt-bearer" {
        world.note_rejection("push", "invalid assertion for an FCM token");
        return respond(400, json!({"error": "invalid_grant"}));
    }
    respond(
        200,
        json!({"access_token": world.access_token(Target::Push), "expires_in": 3_599, "token_type": "Bearer"}),
    )
}

fn error_response(service: PushService, failure: &Failure) -> Response {
    let (fcm_status, fcm_code, apns_reason) = match failure {
        Failure::Unauthorized => ("UNAUTHENTICATED", "", "ExpiredProviderToken"),
        Failure::Unreachable => ("NOT_FOUND", "UNREGISTERED", "Unregistered"),
        Failure::Throttled => ("RESOURCE_EXHAUSTED", "QUOTA_EXCEEDED", "TooManyRequests"),
        Failure::Unavailable => ("UNAVAILABLE", "UNAVAILABLE", "ServiceUnavailable"),
        _ => ("INVALID_ARGUMENT", "INVALID_ARGUMENT", "BadPayload"),
    };
    let status = generic_status(failure);
    match service {
        PushService::Web | PushService::Custom => generic_error(failure),
        PushService::Apns => {
            respond(if status == 401 { 403 } else { status }, json!({"reason": apns_reason}))
        }
        PushService::Fcm => {
            let status = if status == 410 { 404 } else { status };
            let detail = json!({"@type": "type.googleapis.com/google.firebase.fcm.v1.FcmError", "errorCode": fcm_code});
            let details = Vec::from_iter((!fcm_code.is_empty()).then_some(detail));
            let error = json!({"code": status, "status": fcm_status, "message": failure.detail(), "details": details});
            with_header(respond(status, json!({"error": error})), "retry-after", "1")
        }
    }
}
