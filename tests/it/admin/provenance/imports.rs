//! Which profile an imported row joins.

use holdfast_provider_simulator::Kind;
use serde_json::{Value, json};

use super::{
    add_item, admin, center, chat, export_text, find, get, import, post, previous_release_plan,
    previous_release_toml, string, tag, wait_for_link,
};
use crate::messaging::support::Harness;
use crate::support::Node;
use crate::support::node::NodePlan;

const VERA_ROW: &str = "v-1,Vera,vera@example.com,";
const OTHER_UNIT: &str = "[unit.other]\ntitle = 'Other'\n";

#[tokio::test]
async fn an_import_does_not_join_a_signed_in_customer_who_typed_its_address() {
    for plan in [previous_release_plan(), previous_release_plan().at_level_6()] {
        let node = plan.start().await;
        let typed = json!({"email": "vera@example.com"});
        let eve = chat(&node, "Eve", json!({"sub": "eve"}), typed.clone()).await;
        import(&node, VERA_ROW).await;
        import(&node, VERA_ROW).await;
        let [vera] = &find(&node, "customer=v-1").await[..] else { panic!("Vera has one contact") };
        tag(&node, vera, None, "vip").await;
        assert_eq!(chat(&node, "Eve", json!({"sub": "eve"}), typed.clone()).await.greeting, "agent= tags=");
        assert!(!export_text(&node, &eve.contact, &[]).await.contains("Vera"));
        assert!(!export_text(&node, vera, &[]).await.contains("Eve"));
        assert_eq!(&chat(&node, "Guest", Value::Null, typed).await.contact, vera);
    }
}

#[tokio::test]
async fn an_import_does_not_join_a_known_customer_through_a_number_that_was_typed_in_their_chat() {
    let node = previous_release_plan().start().await;
    import(&node, ",Eve,eve@example.com,").await;
    let eve =
        chat(&node, "Eve", Value::Null, json!({"email": "eve@example.com", "phone": "+4930901820"})).await;
    import(&node, "v-1,Vera,,+4930901820").await;
    assert_ne!(find(&node, "customer=v-1").await, [eve.contact]);
}

#[tokio::test]
async fn an_import_takes_over_a_profile_that_was_only_typed_and_its_conversations_stay_unverified() {
    let node = previous_release_plan().start().await;
    let stranger = chat(&node, "Stanley", Value::Null, json!({"email": "vera@example.com"})).await;
    import(&node, VERA_ROW).await;
    assert_eq!(find(&node, "customer=v-1").await, [stranger.contact.as_str()]);
    tag(&node, &stranger.contact, None, "vip").await;
    let again = chat(&node, "Stanley", json!({"sub": "stanley"}), json!({"email": "vera@example.com"})).await;
    assert_eq!(again.greeting, "agent= tags=");
    let text = export_text(&node, &stranger.contact, &[&stranger.session, &again.session]).await;
    assert!(text.contains("Vera") && !text.to_lowercase().contains("stanley"), "{text}");
}

/// Imports a file with a query, and returns the status of its first row.
async fn import_file(node: &Node, query: &str, file: &str) -> String {
    let path = format!("/v1/admin/import/contacts/preview?{query}");
    let preview = admin(node, "POST", &path).body(file.as_bytes().to_vec()).send().await.ok_json();
    let apply = admin(node, "POST", "/v1/admin/import/contacts/apply");
    let apply =
        apply.header("If-Match", &preview["version"].to_string()).json(&json!({"rows": preview["rows"]}));
    assert_eq!(apply.send().await.ok_json()["rejected"], json!([]));
    string(&preview["rows"][0]["status"])
}

#[tokio::test]
async fn a_row_joins_a_contact_of_another_unit_only_if_it_is_certainly_the_same_person() {
    let text = center() + &previous_release_toml() + OTHER_UNIT + "[privacy]\nseparate_units = false\n";
    let node = NodePlan::new().center(&text).start().await;
    chat(&node, "Stanley", Value::Null, json!({"email": "vera@example.com"})).await;
    import(&node, "20001,Alma,alma@example.com,").await;
    import(&node, "20002,Cora,cora@example.com,").await;
    for (row, status) in [
        (",Vera,vera@example.com,other", "new"),
        ("20001,Berta,berta@example.com,", "new"),
        ("20001,Berta,berta@example.com,", "unchanged"),
        ("20002,Cora,,other", "changed"),
        ("20003,Dora,,demo\n20003,Emil,,other", "new"),
    ] {
        let file = format!("customer,name,email,unit\n{row}\n");
        assert_eq!(import_file(&node, "unit=other", &file).await, status, "{row}");
    }
    assert_eq!(find(&node, "q=alma").await, find(&node, "customer=20001").await);
}

#[tokio::test]
async fn separate_units_share_no_contact_through_an_import_or_a_channel() {
    for (privacy, is_shared) in [("[privacy]\nseparate_units = false\n", true), ("", false)] {
        let harness =
            Harness::builder(&[Kind::WhatsApp]).extra_toml(&format!("{OTHER_UNIT}{privacy}")).start().await;
        let node = &harness.node;
        let phone = harness.phone(Kind::WhatsApp, 1);
        let number = phone.address().trim_start_matches('+').to_owned();
        let file = format!("name,phone,email\nCora,+{number},\nIda,,ida@example.com\n");
        import_file(node, "unit=other", &file).await;
        phone.send_text("Hello").await;
        let contact = string(&wait_for_link(node, &harness.wait_session(&phone).await).await["contact_id"]);
        let profile = get(node, &format!("/v1/contacts/{contact}")).await;
        assert_eq!(profile["attributes"]["name"] == "Cora", is_shared, "{profile}");
        let status = import_file(node, "", "email,unit\nida@example.com,demo\n").await;
        assert_eq!(status, if is_shared { "changed" } else { "new" });
    }
}

#[tokio::test]
async fn a_split_returns_what_was_added_for_the_member_while_it_was_merged() {
    let node = previous_release_plan().start().await;
    import(&node, ",Anna,anna@example.com,").await;
    import(&node, ",Bert,bert@example.com,").await;
    let [anna, bert] = [find(&node, "q=anna").await.remove(0), find(&node, "q=bert").await.remove(0)];
    post(&node, &format!("/v1/contacts/{anna}/merge"), json!({"from": bert})).await;
    let session = chat(&node, "Bert", Value::Null, json!({"email": "bert@example.com"})).await.session;
    post(&node, &format!("/v1/contacts/{anna}/notes?through={session}"), json!({"text": "In arrears"})).await;
    import(&node, ",Bert Zwei,bert@example.com,+4930901820").await;
    let path = format!("/v1/contacts/{anna}?through={session}");
    let merged = get(&node, &path).await;
    assert_eq!(merged["attributes"]["name"], "Bert Zwei");
    let edit = admin(&node, "PATCH", &path).header("If-Match", &merged["version"].to_string());
    edit.json(&json!({"set": {"city": "Bonn"}})).send().await.ok_json();

    post(&node, &format!("/v1/contacts/{anna}/split"), json!({"member": bert})).await;
    let of_anna = export_text(&node, &anna, &[]).await;
    let of_bert = export_text(&node, &bert, &[]).await;
    for value in ["Bert Zwei", "+4930901820", "In arrears", "Bonn"] {
        assert!(of_bert.contains(value) && !of_anna.contains(value), "{value}");
    }
    assert!(of_anna.contains("Anna"));
}

#[tokio::test]
async fn no_request_joins_a_signed_in_customer_who_typed_its_address() {
    for plan in [previous_release_plan(), previous_release_plan().at_level_6()] {
        let node = plan.start().await;
        let guest = chat(&node, "Vera", Value::Null, json!({"email": "guest@example.com"})).await;
        let identify = format!("/v1/sessions/{}/identify", guest.session);
        let number = json!({"kind": "customer", "value": "v-1"});
        for (case, path, mut body, mut identifiers) in [
            ("item", "/v1/contacts/items", json!({"kind": "order", "title": "Order"}), vec![]),
            ("lookup", "/v1/contacts", json!({}), vec![]),
            ("number", "/v1/contacts", json!({}), vec![number]),
            ("link", identify.as_str(), json!({}), vec![]),
        ] {
            let address = format!("{case}@example.com");
            let eve = chat(&node, "Eve", json!({"sub": case}), json!({"email": address})).await;
            identifiers.push(json!({"kind": "email", "value": address}));
            body["identifiers"] = json!(identifiers);
            let vera = post(&node, path, body.clone()).await["contact_id"].clone();
            assert_ne!(vera, eve.contact, "{case}");
            assert_eq!(post(&node, path, body).await["contact_id"], vera, "{case}");
        }
    }
}

#[tokio::test]
async fn an_item_reaches_a_signed_in_customer_by_a_signed_address_or_after_a_merge() {
    let node = super::plan().start().await;
    let ida = chat(&node, "Ida", json!({"sub": "ida", "email": "ida@example.com"}), json!({})).await;
    assert_eq!(add_item(&node, "ida@example.com", "Order").await, ida.contact);
    let jo = chat(&node, "Jo", json!({"sub": "jo"}), json!({"email": "jo@example.com"})).await;
    let from = add_item(&node, "jo@example.com", "Order").await;
    post(&node, &format!("/v1/contacts/{}/merge", jo.contact), json!({"from": from})).await;
    assert_eq!(add_item(&node, "jo@example.com", "Return").await, jo.contact);
}

#[tokio::test]
async fn a_link_by_a_typed_address_moves_neither_a_verified_nor_a_held_conversation() {
    let node = previous_release_plan().start().await;
    let typed = json!({"email": "vera@example.com"});
    let eve = chat(&node, "Eve", json!({"sub": "eve"}), typed.clone()).await;
    let guest = chat(&node, "Vera", Value::Null, typed).await;
    let identify = async |session: &str| {
        let body = json!({"identifiers": [{"kind": "email", "value": "vera@example.com"}]});
        admin(&node, "POST", &format!("/v1/sessions/{session}/identify")).json(&body).send().await
    };
    assert_eq!(identify(&eve.session).await.ok_json()["contact_id"], eve.contact);
    post(&node, "/v1/admin/holds", json!({"contact_id": eve.contact, "reference": "case"})).await;
    assert_eq!(identify(&guest.session).await.error_code(), "on_hold");
}

#[tokio::test]
async fn an_imported_or_signed_number_does_not_join_a_stranger_who_typed_it() {
    let node = super::plan().start().await;
    let stranger =
        chat(&node, "Jo", Value::Null, json!({"customer": "123", "email": "jo@example.com"})).await;
    import(&node, "123,Vera,vera@example.com,").await;
    let vera = find(&node, "email=vera@example.com").await.remove(0);
    assert_ne!(vera, stranger.contact);
    let claims = json!({"sub": "vera", "customer": 123});
    assert_eq!(chat(&node, "V.", claims, json!({"email": "new@example.com"})).await.contact, vera);
}

#[tokio::test]
async fn a_call_joins_the_chat_that_gave_its_number_but_no_imported_profile_into_which_it_was_typed() {
    let node = previous_release_plan().start().await;
    import(&node, VERA_ROW).await;
    for (address, phone, joins) in
        [("ida@example.com", "+4930901820", true), ("vera@example.com", "+4930901821", false)]
    {
        let contact =
            chat(&node, "Guest", Value::Null, json!({"email": address, "phone": phone})).await.contact;
        assert_eq!(add_item(&node, address, "Order").await, contact);
        let call =
            json!({"identifiers": [{"kind": "phone", "value": phone}], "kind": "call", "title": "Call"});
        assert_eq!(
            post(&node, "/v1/contacts/items", call).await["contact_id"] == contact,
            joins,
            "{address}"
        );
    }
}
