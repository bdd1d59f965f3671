//! A certificate verifies in every form in which it is saved, and no altered one does.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use holdfast_privacy::Privacy;
use holdfast_privacy::api::ErasureStatus;
use holdfast_privacy::certificate::{VerifyError, verify};

use super::world::{World, session_erasure};

#[tokio::test(start_paused = true)]
async fn only_an_unaltered_certificate_verifies_and_only_with_its_key() {
    let world = World::new().await;
    let id = world.request_erasure(session_erasure(world.archived_chat("support", "ada").await)).await;
    let _job = world.start_job();
    world.wait_for_status(&id, ErasureStatus::Complete).await;
    let response = world.privacy.certificate(&id).await.unwrap();
    let key = world.privacy.public_key();
    let jws = &response.certificate;
    let statement = verify(jws, &key.pem).unwrap();
    assert_eq!((&statement.request, &*statement.requested_by), (&id, "agent:sue"));

    let wrapped = format!("{}\r\n{}\r\n", &jws[..76], &jws[76..]);
    for saved in [serde_json::to_string_pretty(&response).unwrap(), format!("\"{jws}\"\n"), wrapped] {
        for key in [serde_json::to_string(&key).unwrap(), key.pem.replace('\n', "\r\n")] {
            assert_eq!(verify(&saved, &key).as_ref(), Ok(&statement));
        }
    }

    let [header, payload, signature] = jws.split('.').collect::<Vec<_>>()[..] else { panic!("{jws}") };
    let text = String::from_utf8(URL_SAFE_NO_PAD.decode(payload).unwrap()).unwrap();
    assert!(!text.contains("ada@") && !text.contains("Cleo"), "{text}");
    let altered = URL_SAFE_NO_PAD.encode(text.replace("\"conversations\":1", "\"conversations\":2"));
    let unsigned = URL_SAFE_NO_PAD.encode(r#"{"alg":"none"}"#);
    for forged in [format!("{header}.{altered}.{signature}"), format!("{unsigned}.{payload}.")] {
        assert_eq!(verify(&forged, &key.pem), Err(VerifyError::InvalidSignature));
    }
    assert_eq!(verify(&format!("{header}.{payload}"), &key.pem), Err(VerifyError::Malformed));
    assert_eq!(verify(jws, jws), Err(VerifyError::InvalidKey));
    let other = Privacy::new(world.router.journals(), &[7; 32]).public_key();
    assert_eq!(
        verify(jws, &other.pem),
        Err(VerifyError::OtherKey { signed_with: key.kid, given: other.kid })
    );
}

/// Issued certificates must verify with the key that a later release derives.
#[tokio::test(start_paused = true)]
async fn the_key_of_a_secret_never_changes() {
    let key = Privacy::new(World::new().await.router.journals(), &[7; 32]).public_key();
    assert_eq!(key.x, "m9xlKHIQb0baX24MAHTinPp56XuZ3t2GGEsdLrxaY08");
}
