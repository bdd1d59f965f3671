//! Names and identifiers move, are excluded and are erased with the conversation that added them.

use serde_json::{Value, json};

use super::{
    Chat, admin, chat, erase, export_text, find, get, give_address, history, import, link, post,
    previous_release_plan, tag,
};
use crate::support::Node;
use crate::support::wait::until;

const PHONE: &str = "+4930901820";
const NOBODY: [&str; 0] = [];

async fn cora_chat(node: &Node) -> Chat {
    chat(node, "Cora", json!({"sub": "cora"}), json!({"email": "cora@example.com"})).await
}

async fn stranger_chat(node: &Node) -> Chat {
    chat(node, "Stanley", Value::Null, json!({"email": "cora@example.com", "phone": PHONE})).await
}

/// The contacts with the stranger's name, which must be those with his phone number.
async fn contacts_with_stranger(node: &Node) -> Vec<String> {
    let by_name = find(node, "q=stanley").await;
    assert_eq!(find(node, &format!("phone={PHONE}")).await, by_name);
    by_name
}

async fn assert_excluded(node: &Node, stranger: &Chat) {
    let text = export_text(node, &stranger.contact, &[&stranger.session]).await;
    assert!(
        text.contains("cora@example.com") && !text.contains("Stanley") && !text.contains(PHONE),
        "{text}"
    );
}

async fn assert_moves(node: &Node, stranger: &Chat) {
    for number in ["wrong-1", "right-2"] {
        let target = link(node, &stranger.session, number).await;
        assert_eq!(contacts_with_stranger(node).await, [target]);
        assert_eq!(find(node, "email=cora@example.com").await, [stranger.contact.as_str()]);
        assert_eq!(get(node, &format!("/v1/contacts/{}", stranger.contact)).await["names"], json!(["Cora"]));
    }
}

#[tokio::test]
async fn what_staff_wrote_through_an_unverified_conversation_leaves_with_it() {
    let node = super::plan().start().await;
    let cora = cora_chat(&node).await;
    let stranger = stranger_chat(&node).await;
    let path = format!("/v1/contacts/{}", cora.contact);
    let through = format!("?through={}", stranger.session);
    for (query, city, text) in [("", "Lyon", "Prefers email"), (through.as_str(), "Bonn", "Is in hospital")] {
        let version = get(&node, &path).await["version"].to_string();
        let edit = admin(&node, "PATCH", &format!("{path}{query}")).header("if-match", &version);
        edit.json(&json!({"set": {"city": city}})).send().await.ok_json();
        post(&node, &format!("{path}/notes{query}"), json!({"text": text})).await;
    }
    let found = async |contact: &str, exclude: &[&String]| {
        let text = export_text(&node, contact, exclude).await;
        ["Lyon", "Prefers email", "Bonn", "hospital"].map(|value| text.contains(value))
    };
    assert_eq!(found(&cora.contact, &[&stranger.session]).await, [true, true, false, false]);
    let wrong = link(&node, &stranger.session, "wrong-1").await;
    let right = link(&node, &stranger.session, "right-2").await;
    assert_eq!(found(&cora.contact, &[]).await, [true, true, false, false]);
    assert_eq!(found(&wrong, &[]).await, [false; 4]);
    assert_eq!(found(&right, &[]).await, [false, false, true, true]);
    erase(&node, json!({"session": stranger.session})).await;
    assert_eq!(found(&right, &[]).await, [false; 4]);
}

#[tokio::test]
async fn a_strangers_values_are_excluded_and_move_with_the_conversation() {
    let node = previous_release_plan().start().await;
    let cora = cora_chat(&node).await;
    let stranger = stranger_chat(&node).await;
    assert_eq!(contacts_with_stranger(&node).await, [cora.contact]);
    assert_excluded(&node, &stranger).await;
    assert_moves(&node, &stranger).await;
}

#[tokio::test]
async fn a_number_that_an_unverified_customer_tells_the_agent_moves_with_the_conversation() {
    let node = previous_release_plan().start().await;
    cora_chat(&node).await;
    let stranger = chat(&node, "Stanley", Value::Null, json!({"email": "cora@example.com"})).await;
    let path = format!("/v1/contacts/{}?through={}", stranger.contact, stranger.session);
    let body = json!({"add_identifiers": [{"kind": "phone", "value": PHONE}]});
    admin(&node, "PATCH", &path).header("If-Match", "1").json(&body).send().await.ok_json();
    assert_excluded(&node, &stranger).await;
    assert_moves(&node, &stranger).await;
}

#[tokio::test]
async fn a_value_stays_until_its_last_conversation_is_erased() {
    let node = previous_release_plan().start().await;
    import(&node, "c-1,Cora,cora@example.com,").await;
    let first = stranger_chat(&node).await;
    let second = stranger_chat(&node).await;
    erase(&node, json!({"session": first.session})).await;
    assert_eq!(contacts_with_stranger(&node).await, [first.contact.as_str()]);
    erase(&node, json!({"session": second.session})).await;
    assert_eq!(contacts_with_stranger(&node).await, NOBODY);
    assert_eq!(find(&node, "email=cora@example.com").await, [first.contact]);
}

#[tokio::test]
async fn the_profile_that_a_moved_conversation_created_is_erased_with_its_new_contact() {
    for plan in [previous_release_plan(), previous_release_plan().at_level_6()] {
        let node = plan.start().await;
        let moved = stranger_chat(&node).await;
        let notes = format!("/v1/contacts/{}/notes", moved.contact);
        post(&node, &notes, json!({"text": "Prefers calls"})).await;
        erase(&node, json!({"contact_id": link(&node, &moved.session, "s-1").await})).await;
        assert_eq!(contacts_with_stranger(&node).await, NOBODY);
        assert_eq!(find(&node, "email=cora@example.com").await, NOBODY);
        assert_eq!(admin(&node, "GET", &notes).send().await.error_code(), "no_contact");
    }
}

#[tokio::test]
async fn sources_survive_a_records_export_and_import() {
    let source = previous_release_plan().start().await;
    let target = previous_release_plan().start().await;
    let own = cora_chat(&source).await;
    let stranger = stranger_chat(&source).await;
    for (chat, name) in [(&own, "vip"), (&stranger, "debtor")] {
        tag(&source, &chat.contact, Some(&chat.session), name).await;
        post(&source, &format!("/v1/sessions/{}/close", chat.session), json!({})).await;
    }
    let archive = source.scratch_dir().join("archive").display().to_string();
    until("both records in the target", || async {
        for (node, command) in [(&source, "export"), (&target, "import")] {
            let output = node.run_cli(&["records", command, &archive]).await;
            assert!(output.status.success(), "{output:?}");
        }
        (super::history(&target, &own.contact).await.len() == 2).then_some(())
    })
    .await;
    assert_eq!(cora_chat(&target).await.greeting, "agent= tags=vip");
    assert_excluded(&target, &stranger).await;
    assert_moves(&target, &stranger).await;
    assert_eq!(get(&target, &format!("/v1/contacts/{}", own.contact)).await["tags"], json!(["vip"]));
}

#[tokio::test]
async fn an_address_given_after_the_link_finds_the_contact_and_leaves_with_its_conversation() {
    let node = super::plan().start().await;
    let first = chat(&node, "Cora", Value::Null, json!({"phone": PHONE})).await;
    for address in ["cora@exmple.com", "cora@example.com"] {
        give_address(&node, &first.session, address).await;
        assert_eq!(find(&node, &format!("email={address}")).await, [first.contact.as_str()]);
    }
    let relative = chat(&node, "Cora", Value::Null, json!({"phone": PHONE})).await;
    assert_eq!(relative.contact, first.contact);
    give_address(&node, &relative.session, "junior@example.com").await;
    let junior = find(&node, "email=junior@example.com").await;
    assert_eq!(history(&node, &junior[0]).await, [relative.session.as_str()]);
    erase(&node, json!({"session": first.session})).await;
    assert!(!export_text(&node, &first.contact, &[]).await.contains("cora@"));
}

#[tokio::test]
async fn a_corrected_address_moves_the_conversation_to_its_customer() {
    let node = super::plan().start().await;
    let own = cora_chat(&node).await;
    let mistyped = stranger_chat(&node).await;
    let earlier = chat(&node, "Stanley", Value::Null, json!({"email": "stan@example.com"})).await;
    for (address, to, from) in [("stan", &earlier, &own), ("cora", &own, &earlier), ("stan", &earlier, &own)]
    {
        give_address(&node, &mistyped.session, &format!("{address}@example.com")).await;
        assert!(history(&node, &to.contact).await.contains(&mistyped.session));
        assert_eq!(history(&node, &from.contact).await, [from.session.as_str()]);
    }
    let export = export_text(&node, &own.contact, &[]).await;
    assert!(["Stanley", "stan@", PHONE].iter().all(|value| !export.contains(value)), "{export}");
    assert_eq!(find(&node, "email=cora@example.com").await, [own.contact.as_str()]);
    let related = post(&node, "/v1/admin/erasures?dry_run=true", json!({"contact_id": own.contact})).await;
    assert_eq!(related["duplicates"], json!([earlier.contact]));

    let hold = post(&node, "/v1/admin/holds", json!({"contact_id": own.contact, "reference": "case"})).await;
    let preview = json!({"contact_id": earlier.contact});
    let listed = post(&node, "/v1/admin/erasures?dry_run=true", preview.clone()).await;
    assert_eq!([&listed["conversations"][0]["held"], &listed["conversations"][1]["held"]], [false, true]);
    admin(&node, "DELETE", &format!("/v1/admin/holds/{}", super::string(&hold["hold"]["id"]))).send().await;
    erase(&node, preview).await;
    assert_eq!(find(&node, "email=stan@example.com").await, NOBODY);
    assert_eq!(find(&node, "email=cora@example.com").await, [own.contact.as_str()]);
}

#[tokio::test]
async fn a_replaced_address_finds_the_contact_but_never_selects_it() {
    let node = super::plan().start().await;
    for (n, (is_known, claims)) in
        [(false, Value::Null), (true, Value::Null), (true, json!({"sub": "stan"}))].into_iter().enumerate()
    {
        let address = format!("cora{n}@example.com");
        let visit = async |name, claims| chat(&node, name, claims, json!({"email": address})).await;
        let earlier = if is_known { Some(visit("Cora", Value::Null).await) } else { None };
        let mistyped = visit("Stanley", claims).await;
        give_address(&node, &mistyped.session, &format!("stan{n}@example.com")).await;
        if let Some(earlier) = earlier {
            assert_eq!(history(&node, &earlier.contact).await, [earlier.session]);
            erase(&node, json!({"contact_id": earlier.contact})).await;
        }
        let his = find(&node, &format!("email=stan{n}@example.com")).await;
        assert_eq!(find(&node, &format!("email={address}")).await, his);
        let later = visit("Cora", Value::Null).await;
        assert_eq!(history(&node, &later.contact).await, [later.session.as_str()]);
        assert_eq!(history(&node, &his[0]).await, [mistyped.session.as_str()]);
        for session in [later.session, mistyped.session] {
            erase(&node, json!({"session": session})).await;
        }
        assert_eq!(find(&node, &format!("email={address}")).await, NOBODY);
    }
}

#[tokio::test]
async fn a_correction_by_staff_leaves_the_mistyped_address_to_its_owner() {
    let node = super::plan().start().await;
    let visit = async |name| chat(&node, name, Value::Null, json!({"email": "vera@example.com"})).await;
    let emails = |name: &str| json!([{"kind": "email", "value": format!("{name}@example.com")}]);
    let first = visit("Alice").await;
    post(&node, &format!("/v1/sessions/{}/identify", first.session), json!({"identifiers": emails("alice")}))
        .await;
    let found = get(&node, "/v1/contacts?email=vera@example.com").await;
    assert_eq!(found["contacts"][0]["replaced_identifiers"][0]["value"], "vera@example.com");
    let vera = visit("Vera").await;
    assert_eq!(history(&node, &vera.contact).await, [vera.session.as_str()]);

    let second = visit("Bea").await;
    let path = format!("/v1/contacts/{}", vera.contact);
    let version = get(&node, &path).await["version"].to_string();
    let edit =
        admin(&node, "PATCH", &format!("{path}?through={}", second.session)).header("if-match", &version);
    edit.json(&json!({"add_identifiers": emails("bea"), "remove_identifiers": emails("vera")}))
        .send()
        .await
        .ok_json();
    until("the move", || async {
        (history(&node, &vera.contact).await == [vera.session.as_str()]).then_some(())
    })
    .await;
    assert_eq!(find(&node, "email=vera@example.com").await, [vera.contact.as_str()]);
    assert!(!export_text(&node, &vera.contact, &[]).await.contains("bea@"));
}

#[tokio::test]
async fn those_who_joined_through_a_mistyped_address_leave_when_it_is_corrected() {
    let node = super::plan().start().await;
    for (n, way) in ["customer", "edit", "identify"].into_iter().enumerate() {
        let hers = format!("cora{n}@example.com");
        let his = format!("stan{n}@example.com");
        let phone = format!("+493090182{n}");
        let stan = chat(&node, "Stanley", json!({"sub": way}), json!({"email": hers})).await;
        let first = chat(&node, "Cora", Value::Null, json!({"email": hers, "phone": phone})).await;
        let second = chat(&node, "Cora", Value::Null, json!({"phone": phone})).await;
        assert_eq!([&first.contact, &second.contact], [&stan.contact; 2]);
        let emails = |address: &str| json!([{"kind": "email", "value": address}]);
        let path = format!("/v1/contacts/{}", stan.contact);
        if way == "customer" {
            give_address(&node, &stan.session, &his).await;
        } else if way == "edit" {
            let version = get(&node, &path).await["version"].to_string();
            let edit = json!({"add_identifiers": emails(&his), "remove_identifiers": emails(&hers)});
            admin(&node, "PATCH", &path).header("if-match", &version).json(&edit).send().await.ok_json();
        } else {
            let path = format!("/v1/sessions/{}/identify", stan.session);
            post(&node, &path, json!({"identifiers": emails(&his)})).await;
        }
        let cora = find(&node, &format!("email={hers}")).await;
        assert_ne!(cora[0], stan.contact, "{way}");
        assert_eq!(history(&node, &cora[0]).await, [second.session, first.session], "{way}");
        let profile = get(&node, &path).await.to_string();
        assert!(!profile.contains("Cora") && !profile.contains(&phone), "{way}: {profile}");
    }
}
