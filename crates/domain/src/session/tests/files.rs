//! Tests of file limits, of who may delete a file, and of who sees the deletion.

use holdfast_base::types::file::FileId;
use holdfast_base::types::{Audience, MessageId, Seq};
use holdfast_config::center::{FileRejection, Files, FilesSent};

use super::{Harness, StartState};
use crate::session::event::{Actor, DeletionReason, EventKind, Notice};
use crate::session::input::{Act, ActRequest, Input};
use crate::session::{Presence, Rejection};

fn share(file_id: String, bytes: u64, mime: &str, audience: Audience) -> Act {
    Act::Notice {
        notice: Notice::File { file_id, name: "photo".into(), bytes, mime: mime.into(), meta: None },
        audience,
    }
}

fn photo(key: u128, bytes: u64) -> Act {
    let id = FileId { key, sha256: [1; 32], is_scanned: true };
    share(id.to_string(), bytes, "image/jpeg", Audience::All)
}

fn decide(play: &Harness, by: Actor, act: Act) -> Result<(), Rejection> {
    let input = Input::Request(ActRequest { by, id: MessageId("f".into()), known_seq: None, act });
    play.session.decide(&mut Presence::starting_at(play.now), &input, &play.context(), play.now).map(drop)
}

fn served(files: Option<Files>) -> Harness {
    let mut play = Harness::at(StartState::Served);
    play.service.files = files;
    play
}

#[test]
fn only_the_customers_files_count_against_the_quota() {
    let mut play = served(Some(Files {
        count: Some(2),
        largest: Some(100),
        together: Some(150),
        keep: None,
        ..Files::default()
    }));
    let ann = play.by("customer");
    let eve = play.by("eve");
    play.submit(ann.clone(), photo(1, 100));
    play.submit(eve.clone(), photo(2, 100));
    assert_eq!(play.session.files_sent(), FilesSent { count: 1, bytes: 100 });
    let rejected = |play: &Harness, by: &Actor, act| match decide(play, by.clone(), act) {
        Err(Rejection::File(why)) => why,
        other => panic!("{other:?}"),
    };
    assert_eq!(rejected(&play, &ann, photo(3, 60)), FileRejection::TotalTooLarge { limit: 150 });
    assert_eq!(rejected(&play, &ann, photo(3, 101)), FileRejection::TooLarge { limit: 100 });
    assert_eq!(rejected(&play, &eve, photo(3, 101)), FileRejection::TooLarge { limit: 100 });
    play.submit(ann.clone(), photo(3, 50));
    assert_eq!(rejected(&play, &ann, photo(4, 0)), FileRejection::TooMany { limit: 2 });
    assert_eq!(decide(&play, eve.clone(), photo(4, 1)), Ok(()));
    let program = share(
        FileId { key: 5, sha256: [1; 32], is_scanned: false }.to_string(),
        1,
        "text/x-sh",
        Audience::All,
    );
    assert_eq!(rejected(&play, &eve, program), FileRejection::TypeNotAllowed);
}

#[test]
fn people_may_share_external_files_only_without_file_settings() {
    let elsewhere = || share("crm:17".into(), 1 << 40, "model/any", Audience::All);
    let mut play = served(None);
    assert_eq!(decide(&play, play.by("customer"), elsewhere()), Ok(()));
    assert_eq!(decide(&play, play.by("customer"), photo(1, 1 << 20)), Ok(()));
    play.service.files = Some(Files { count: Some(5), ..Files::default() });
    assert_eq!(decide(&play, play.by("customer"), elsewhere()), Err(Rejection::NotAllowed));
    assert_eq!(decide(&play, play.by("eve"), elsewhere()), Err(Rejection::NotAllowed));
    assert_eq!(decide(&play, play.by("crm"), elsewhere()), Ok(()), "integrations are trusted");
    play.service.files = Some(Files { count: Some(0), ..Files::default() });
    let off = Err(Rejection::File(FileRejection::Disabled));
    assert_eq!(decide(&play, play.by("customer"), photo(1, 1)), off);
    assert_eq!(decide(&play, play.by("eve"), photo(1, 1)), off);
}

#[test]
fn a_customer_may_have_to_wait_for_an_agent() {
    let mut play = Harness::at(StartState::Waiting);
    play.service.files = Some(Files { with_agent: true, ..Files::default() });
    let rejected = Err(Rejection::File(FileRejection::NoAgent));
    assert_eq!(decide(&play, play.by("customer"), photo(1, 1)), rejected);
    play.script("0:01 eve reserved\n0:02 eve accepts");
    assert_eq!(decide(&play, play.by("customer"), photo(1, 1)), Ok(()));
}

#[test]
fn the_sender_or_staff_can_delete_a_file_which_frees_its_quota() {
    let mut play = served(None);
    let ann = play.by("customer");
    let eve = play.by("eve");
    play.submit(ann.clone(), photo(1, 100));
    let first = play.session.seq();
    play.submit(eve.clone(), photo(2, 100));
    let second = play.session.seq();
    let hidden = FileId { key: 3, sha256: [1; 32], is_scanned: true }.to_string();
    play.submit(eve.clone(), share(hidden, 7, "image/png", Audience::Staff));
    let whispered = play.session.seq();
    assert_eq!(decide(&play, ann.clone(), Act::RemoveFile { file_seq: second }), Err(Rejection::NotAllowed));
    assert_eq!(decide(&play, ann.clone(), Act::RemoveFile { file_seq: whispered }), Err(Rejection::NoFile));
    assert_eq!(decide(&play, ann.clone(), Act::RemoveFile { file_seq: Seq(1) }), Err(Rejection::NoFile));

    play.submit(ann.clone(), Act::RemoveFile { file_seq: first });
    play.submit(eve.clone(), Act::RemoveFile { file_seq: whispered });
    let gone: Vec<_> =
        play.events.iter().filter(|event| matches!(event.kind, EventKind::FileDeleted { .. })).collect();
    assert_eq!(gone[0].kind, EventKind::FileDeleted { file_seq: first, reason: DeletionReason::Sender });
    assert_eq!(gone[1].audience, Audience::Staff, "a customer does not learn of what they never saw");
    assert_eq!(play.session.files_sent(), FilesSent::default());
    assert_eq!(decide(&play, ann, Act::RemoveFile { file_seq: first }), Err(Rejection::NoFile));
    assert_eq!(
        decide(&play, play.by("system"), Act::RemoveFile { file_seq: second }),
        Ok(()),
        "retention may delete any file"
    );
}
