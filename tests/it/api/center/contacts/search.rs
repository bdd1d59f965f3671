//! The contact search, the privacy page and the history find the same people.

use serde_json::{Value, json};

use super::{OTHER_KEY, column, contact_of, finish, get, post, start};
use crate::support::node::{API_KEY, NodePlan};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

/// Finds or creates a contact, and returns its id.
pub(super) async fn add_contact(staff: &Agent, name: &str, identifiers: &[(&str, &str)]) -> String {
    let identifiers: Vec<Value> =
        identifiers.iter().map(|(kind, value)| json!({"kind": kind, "value": value})).collect();
    let body = json!({"identifiers": identifiers, "attributes": {"name": name}});
    post(staff, "/v1/contacts", body).await.ok_json()["contact_id"].as_str().expect("an id").to_owned()
}

fn with_query(path: &str, typed: &str) -> String {
    typed.bytes().fold(format!("{path}?q="), |url, byte| format!("{url}%{byte:02X}"))
}

pub(super) async fn found_contacts(staff: &Agent, path: &str, typed: &str) -> Vec<String> {
    column(&get(staff, &with_query(path, typed)).await["contacts"], "/contact_id")
}

async fn history(staff: &Agent, typed: &str) -> Vec<String> {
    let page = get(staff, &with_query("/v1/records", typed)).await;
    let sessions = column(&page["records"], "/session");
    assert_eq!(page["total"], sessions.len(), "{typed}");
    sessions
}

/// An indexed conversation in which the customer gives only an email address.
async fn indexed_chat(node: &Node, staff: &Agent, address: &str, text: &str) -> String {
    let body = json!({"service": "support", "nick": "Sky", "text": text, "contact": {"email": address}});
    let customer = Customer::create_with(node, &body).await;
    contact_of(staff, &customer.session).await;
    finish(staff, &customer, None).await;
    until("the index", || async {
        let page = staff.request("GET", &with_query("/v1/records", text)).send().await;
        page.text.contains(&customer.session).then_some(())
    })
    .await;
    customer.session.clone()
}

#[tokio::test]
async fn names_are_found_without_accents_and_by_their_start() {
    let (_node, staff) = start().await;
    let cases: [(&str, &[&str], &[&str]); 6] = [
        ("Zoë Straßer-Łoś", &["zoe", "STRASSER", "los, zo", "Z. Stra", "stra*"], &["asser", "zoe lee", "z"]),
        ("Seán O’Murphy", &["Murph", "o'murphy", "omurphy"], &["Murphys"]),
        ("Γιώργος Παπακωνσταντίνου", &["ΓΙΩΡΓΟΣ", "παπακωνσταντινο"], &["παπακωνσταντινα"]),
        ("Пётр Ильин", &["петр иль"], &["петра"]),
        ("王小明", &["王", "小明", "王 小明"], &["明小"]),
        ("أَحْمَد 🌻", &["احمد", "🌻"], &["🌵"]),
    ];
    for (number, (name, hits, misses)) in cases.into_iter().enumerate() {
        let contact = add_contact(&staff, name, &[("email", &format!("p{number}@example.com"))]).await;
        for path in ["/v1/contacts", "/v1/admin/contacts"] {
            for typed in hits {
                assert_eq!(found_contacts(&staff, path, typed).await, [contact.as_str()], "{typed}");
            }
            for typed in misses {
                assert!(found_contacts(&staff, path, typed).await.is_empty(), "{typed}");
            }
        }
    }
}

#[tokio::test]
async fn whole_words_come_before_prefixes() {
    let (_node, staff) = start().await;
    for number in 1..=55 {
        add_contact(&staff, "Annabel Roth", &[("customer", &format!("a{number}"))]).await;
    }
    let ann = add_contact(&staff, "Änn Roth", &[("customer", "b1")]).await;
    let all = found_contacts(&staff, "/v1/contacts", "ann").await;
    assert_eq!((all.len(), &all[0]), (50, &ann));
}

#[tokio::test]
async fn a_conversation_is_found_by_its_contact_within_the_callers_rights() {
    let (node, staff) = start().await;
    let identifiers = [
        ("email", "rv@example.com"),
        ("email", "renee.v@example.org"),
        ("phone", "+491713920061"),
        ("customer", "KD-31-0077"),
    ];
    let contact = add_contact(&staff, "Renée Vogt", &identifiers).await;
    let session = indexed_chat(&node, &staff, "rv@example.com", "toaster").await;
    let other = Agent::with_token(&node, OTHER_KEY);
    let agent = Agent::sign_in(&node, "ann").await;
    for typed in [
        "vogt renee",
        "\"Renee Vogt\"",
        "vo*",
        "Renee.V@example.org",
        "renee.v@ex*",
        "0171 3920061",
        "491713920061",
        "0171392*",
        "kd310077",
        "310077",
    ] {
        assert_eq!(history(&staff, typed).await, [session.as_str()], "{typed}");
        assert_eq!(found_contacts(&staff, "/v1/contacts", typed).await, [contact.as_str()], "{typed}");
        assert!(
            history(&other, typed).await.is_empty() && history(&agent, typed).await.is_empty(),
            "{typed}"
        );
    }
    assert_eq!(history(&staff, "Vogt toaster").await, [session.as_str()]);
    let matches = get(&staff, &format!("/v1/records/{session}/matches?q=Vogt+toaster")).await;
    assert_eq!(matches["words"], json!(["toaster"]));
    for typed in ["Vogt blender", "vog", "reneev@example.org", "0171 3920062"] {
        assert!(history(&staff, typed).await.is_empty(), "{typed}");
    }
}

#[tokio::test]
async fn the_history_follows_merges_links_and_erasures() {
    let (node, staff) = start().await;
    let vogt =
        add_contact(&staff, "Vogt", &[("email", "vogt@example.org"), ("email", "one@example.com")]).await;
    let roth = add_contact(&staff, "Roth", &[("email", "two@example.com")]).await;
    let session = indexed_chat(&node, &staff, "one@example.com", "toaster").await;
    let counts = async || (history(&staff, "vogt").await.len(), history(&staff, "roth").await.len());
    assert_eq!(counts().await, (1, 0));
    post(&staff, &format!("/v1/contacts/{roth}/merge"), json!({"from": vogt})).await.ok_json();
    assert_eq!(counts().await, (1, 1));
    post(&staff, &format!("/v1/contacts/{roth}/split"), json!({"member": vogt})).await.ok_json();
    assert_eq!(counts().await, (1, 0));
    post(&staff, &format!("/v1/sessions/{session}/identify"), json!({"contact_id": roth})).await.ok_json();
    assert_eq!(counts().await, (0, 1));

    let body = json!({"contact_id": roth, "reference": "case-1", "confirmed_count": 1});
    staff
        .request("POST", "/v1/admin/erasures")
        .header("idempotency-key", &session)
        .json(&body)
        .send()
        .await
        .ok_json();
    until("the erasure", || async {
        found_contacts(&staff, "/v1/contacts", "rot").await.is_empty().then_some(())
    })
    .await;
    assert_eq!(counts().await, (0, 0));
}

#[tokio::test]
async fn a_reference_is_found_with_any_separators() {
    let (node, staff) = start().await;
    let session = indexed_chat(&node, &staff, "one@example.com", "See RE-2031-00982 and GS203100417").await;
    for typed in ["RE203100982", "GS-2031-00417", "GS 2031 00417"] {
        assert_eq!(history(&staff, typed).await, [session.as_str()], "{typed}");
    }
}

#[tokio::test]
async fn all_searches_accept_digraphs_titles_and_a_name_with_an_identifier() {
    let (node, staff) = start().await;
    let contact =
        add_contact(&staff, "Jürgen Müller", &[("email", "jm@example.com"), ("phone", "+491713920010")])
            .await;
    let other = add_contact(&staff, "Anna Koehler", &[("email", "ak@example.com")]).await;
    let session = indexed_chat(&node, &staff, "jm@example.com", "Toaster für Schröder und Baecker").await;
    for typed in [
        "Mueller",
        "Juergen Müller",
        "Herr Müller",
        "Herr Dr. Mueller",
        "Müller?",
        "(jm@example.com).",
        "jm@example",
        "Müller jm@example.com",
        "Dr. Mueller, 0171 3920010",
    ] {
        assert_eq!(history(&staff, typed).await, [session.as_str()], "{typed}");
        for path in ["/v1/contacts", "/v1/admin/contacts"] {
            assert_eq!(found_contacts(&staff, path, typed).await, [contact.as_str()], "{typed}");
        }
    }
    assert_eq!(found_contacts(&staff, "/v1/contacts", "Frau Köhl").await, [other]);
    for typed in ["Schroeder", "Bäcker", "schroed*"] {
        assert_eq!(history(&staff, typed).await, [session.as_str()], "{typed}");
    }
    for typed in ["Herr", "Müller Herr", "Herr Toaster", "Müller ak@example.com", "jm@example.co"] {
        assert!(history(&staff, typed).await.is_empty(), "{typed}");
        assert!(found_contacts(&staff, "/v1/contacts", typed).await.is_empty(), "{typed}");
    }
}

#[tokio::test]
async fn a_filter_on_an_identifier_finds_the_conversations_of_its_contact() {
    let (node, staff) = start().await;
    add_contact(&staff, "Lena", &[("email", "lena@example.com"), ("phone", "+491713920099")]).await;
    let older = indexed_chat(&node, &staff, "lena@example.com", "toaster").await;
    let newer = indexed_chat(&node, &staff, "Lena@Example.com", "blender").await;
    indexed_chat(&node, &staff, "other@example.com", "kettle").await;
    let listed = async |who: &Agent, query: &str| {
        column(&get(who, &format!("/v1/records?{query}")).await["records"], "/session")
    };
    let other = Agent::with_token(&node, OTHER_KEY);
    let agent = Agent::sign_in(&node, "ann").await;
    for filter in
        ["contact.email=lena@example.com", "contact.phone=0171+3920099", "contact.phone=+491713920099"]
    {
        assert_eq!(listed(&staff, filter).await, [newer.as_str(), older.as_str()], "{filter}");
        assert_eq!(listed(&staff, &format!("{filter}&q=blender")).await, [newer.as_str()], "{filter}");
        let first = get(&staff, &format!("/v1/records?{filter}&limit=1")).await;
        let cursor = first["cursor"].as_str().expect("a cursor");
        assert_eq!(listed(&staff, &format!("{filter}&cursor={cursor}")).await, [older.as_str()], "{filter}");
        assert!(
            listed(&other, filter).await.is_empty() && listed(&agent, filter).await.is_empty(),
            "{filter}"
        );
    }
}

#[tokio::test]
async fn every_search_finds_a_phone_number_without_its_country_code() {
    let numbers = ["+491713920061", "+447400123457", "+36201234568", "+554187650101"];
    let mut identifiers = numbers.map(|number| ("phone", number)).to_vec();
    identifiers.push(("email", "rv@example.com"));
    let text = super::center().replace("phone_region = \"DE\"", "");
    let node = NodePlan::new().center(&text).start().await;
    let staff = Agent::with_token(&node, API_KEY);
    let other = Agent::with_token(&node, OTHER_KEY);
    let contact = add_contact(&staff, "Vogt", &identifiers).await;
    let session = indexed_chat(&node, &staff, "rv@example.com", "toaster").await;
    let by_phone = async |caller: &Agent, typed: &str| {
        column(&get(caller, &format!("/v1/contacts?phone={typed}")).await["contacts"], "/contact_id")
    };
    for typed in ["0171 3920061", "1713920061", "07400 123457", "06 20 123 4568", "(41) 98765-0101"] {
        assert_eq!(history(&staff, typed).await, [session.as_str()], "{typed}");
        for path in ["/v1/contacts", "/v1/admin/contacts"] {
            assert_eq!(found_contacts(&staff, path, typed).await, [contact.as_str()], "{typed}");
        }
        let typed = typed.replace(' ', "+");
        assert_eq!(by_phone(&staff, &typed).await, [contact.as_str()], "{typed}");
        assert!(by_phone(&other, &typed).await.is_empty(), "{typed}");
        let page = get(&staff, &format!("/v1/records?contact.phone={typed}")).await;
        assert_eq!(column(&page["records"], "/session"), [session.as_str()], "{typed}");
    }
    add_contact(&staff, "Roth", &[("customer", "1713920062")]).await;
    for typed in ["+1713920061", "001713920061", "0171392006", "01713920062", "0"] {
        assert!(by_phone(&staff, typed).await.is_empty(), "{typed}");
    }
}
