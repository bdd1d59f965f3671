//! Three people chat, often under each other's email address, which they may correct. Staff tag, link, merge, split,
//! import, add items and erase. `CONTACTS_SEED` selects other runs.

use serde_json::{Value, json};

use super::{
    add_item, chat, erase, export, find, get, give_address, history, import, link, plan, post, string, tag,
    text_of_files,
};
use crate::admin::erased::files_containing;
use crate::support::Node;

const STEPS: usize = 45;
/// Each person gets only one of these tags.
const TAGS: [&str; 3] = ["vip", "debtor", "partner"];

/// An erased person is replaced by one with the next generation's values.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Person(usize);

impl Person {
    /// Name, phone number, signed subject and customer number, which nobody else ever types.
    fn unique_values(self) -> [String; 4] {
        let Self(n) = self;
        [format!("Zqname{n}x"), format!("+493090182{n}77"), format!("zqsub{n}x"), format!("zqnumber{n}x")]
    }

    fn email(self) -> String {
        format!("zqmail{}x@example.com", self.0)
    }

    fn item_title(self) -> String {
        format!("zqorder{}x", self.0)
    }

    const fn tag(self) -> &'static str {
        TAGS[self.0 % TAGS.len()]
    }
}

struct World {
    node: Node,
    rng_state: u64,
    people: [Person; 3],
    erased: Vec<Person>,
    chats: Vec<(Person, String)>,
    /// Who has typed whose email address.
    typed_addresses: Vec<(Person, Person)>,
    /// The chats with another person's address that was not corrected.
    mistyped_chats: Vec<(Person, String)>,
    /// Survivors and their members.
    merges: Vec<(String, String)>,
}

impl World {
    fn random_below(&mut self, bound: usize) -> usize {
        self.rng_state =
            self.rng_state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.rng_state >> 33) as usize % bound
    }

    fn random_person(&mut self) -> Person {
        let index = self.random_below(TAGS.len());
        self.people[index]
    }

    fn random_chat(&mut self) -> (Person, String) {
        let index = self.random_below(self.chats.len());
        self.chats[index].clone()
    }

    async fn contact_of(&self, session: &str) -> String {
        string(&get(&self.node, &format!("/v1/records/{session}")).await["contact_id"])
    }

    async fn foreign_sessions(&self, person: Person, contact: &str) -> Vec<String> {
        let mut sessions = history(&self.node, contact).await;
        sessions.retain(|session| !self.chats.contains(&(person, session.clone())));
        sessions
    }

    async fn history_text(&self, contact: &str) -> String {
        get(&self.node, &format!("/v1/contacts/{contact}/history?limit=100")).await.to_string()
    }

    /// Whether staff have given the contact another person's customer number or item.
    async fn is_mixed_by_staff(&self, person: Person, contact: &str) -> bool {
        let entries = self.history_text(contact).await;
        let identifiers =
            get(&self.node, &format!("/v1/contacts/{contact}")).await["identifiers"].to_string();
        let is_theirs = |other: &Person| {
            identifiers.contains(&other.unique_values()[3]) || entries.contains(&other.item_title())
        };
        self.people.iter().any(|other| *other != person && is_theirs(other))
    }

    async fn step(&mut self) {
        let kind = if self.chats.is_empty() { 0 } else { self.random_below(14) };
        if kind < 4 {
            return self.chat().await;
        }
        let (person, session) = self.random_chat();
        println!("step {kind} for {person:?}, {session}");
        match kind {
            4 | 5 => drop(link(&self.node, &session, &person.unique_values()[3]).await),
            6 => self.import(person).await,
            7 => self.merge(person, &session).await,
            8 => self.split().await,
            9 | 10 => self.add_item(person).await,
            11 | 12 => self.correct_address().await,
            _ => self.check_export(person, &self.contact_of(&session).await).await,
        }
    }

    async fn chat(&mut self) {
        let person = self.random_person();
        let owner = if self.random_below(2) == 0 { self.random_person() } else { person };
        let [_, phone, sub, _] = person.unique_values();
        let claims = [Value::Null, json!({"sub": sub}), json!({"sub": sub, "phone_number": phone})];
        let claims = claims[self.random_below(3)].clone();
        self.chat_as(person, owner, claims).await;
    }

    async fn chat_as(&mut self, person: Person, owner: Person, claims: Value) {
        let [name, phone, ..] = person.unique_values();
        println!("{person:?} chats as {owner:?} with {claims}");
        let chat = chat(&self.node, &name, claims, json!({"email": owner.email(), "phone": phone})).await;
        let tags = chat.greeting.trim_start_matches("agent= tags=");
        assert!(tags.is_empty() || tags == person.tag(), "{person:?} was told {}", chat.greeting);
        tag(&self.node, &chat.contact, Some(&chat.session), person.tag()).await;
        self.typed_addresses.push((person, owner));
        if owner != person {
            self.mistyped_chats.push((person, chat.session.clone()));
        }
        self.chats.push((person, chat.session));
    }

    async fn correct_address(&mut self) {
        self.mistyped_chats.retain(|chat| self.chats.contains(chat));
        if let Some((person, session)) = self.mistyped_chats.pop() {
            println!("{person:?} corrects {session}");
            give_address(&self.node, &session, &person.email()).await;
            self.check_export(person, &self.contact_of(&session).await).await;
        }
    }

    /// Imports a person, whose values must not reach a contact that another person opens by signing in.
    async fn import(&self, person: Person) {
        let [name, _, _, number] = person.unique_values();
        import(&self.node, &format!("{number},{name},{},", person.email())).await;
        for contact in find(&self.node, &format!("customer={number}")).await {
            self.check_verified_ids(person, &contact).await;
        }
    }

    /// Adds an item by the email address alone.
    async fn add_item(&self, person: Person) {
        let contact = add_item(&self.node, &person.email(), &person.item_title()).await;
        self.check_verified_ids(person, &contact).await;
        let identifiers =
            get(&self.node, &format!("/v1/contacts/{contact}")).await["identifiers"].to_string();
        for other in self.people.iter().filter(|other| **other != person) {
            assert!(!identifiers.contains(&other.unique_values()[3]), "{other:?} has an item of {person:?}");
        }
    }

    async fn check_verified_ids(&self, person: Person, contact: &str) {
        let profile = get(&self.node, &format!("/v1/contacts/{contact}")).await;
        for held in profile["identifiers"].as_array().expect("identifiers") {
            let is_own = person.unique_values().contains(&string(&held["value"]));
            assert!(is_own || held["verified"] == false, "data of {person:?} was added to {profile}");
        }
    }

    /// Merges a conversation's contact into the person's, and undoes that if it involves someone else.
    async fn merge(&mut self, person: Person, session: &str) {
        let from = self.contact_of(session).await;
        let body = json!({"identifiers": [{"kind": "customer", "value": person.unique_values()[3]}]});
        let survivor = string(&post(&self.node, "/v1/contacts", body).await["contact_id"]);
        if from == survivor {
            return;
        }
        let identifiers = get(&self.node, &format!("/v1/contacts/{from}")).await["identifiers"].to_string();
        let is_mistake = identifiers.contains('@') && !identifiers.contains(&person.email())
            || self.is_mixed_by_staff(person, &from).await
            || !self.foreign_sessions(person, &from).await.is_empty();
        post(&self.node, &format!("/v1/contacts/{survivor}/merge"), json!({"from": from})).await;
        self.merges.push((survivor, from));
        if is_mistake {
            self.split().await;
        }
    }

    async fn split(&mut self) {
        if let Some((survivor, member)) = self.merges.pop() {
            post(&self.node, &format!("/v1/contacts/{survivor}/split"), json!({"member": member})).await;
        }
    }

    async fn check_export(&self, person: Person, contact: &str) {
        if self.is_mixed_by_staff(person, contact).await {
            return;
        }
        let body = json!({"contact_id": contact, "exclude": self.foreign_sessions(person, contact).await, "internal": true});
        let entries = export(&self.node, &body).await;
        let all = text_of_files(&entries, "", "");
        assert!(all.contains(&person.unique_values()[0]), "{person:?} is missing from their export");
        for other in self.people.iter().chain(&self.erased).filter(|other| **other != person) {
            let email = (!self.typed_addresses.contains(&(person, *other))).then(|| other.email());
            for value in other.unique_values().into_iter().chain(email) {
                assert!(!all.contains(&value), "the export of {person:?} has {value}");
            }
            assert!(
                other.tag() == person.tag() || !all.contains(other.tag()),
                "{person:?} has the tag of {other:?}"
            );
        }
    }

    /// Erases one conversation where it is, and the others with the person's contact.
    async fn erase(&mut self) {
        let (person, single) = self.random_chat();
        println!("{person:?} is erased");
        let number = &person.unique_values()[3];
        erase(&self.node, json!({"session": single})).await;
        for (_, session) in
            self.chats.iter().filter(|(sender, session)| *sender == person && *session != single)
        {
            link(&self.node, session, number).await;
        }
        let mut contacts = find(&self.node, &format!("customer={number}")).await;
        for contact in find(&self.node, &format!("email={}", person.email())).await {
            if !contacts.contains(&contact)
                && self.history_text(&contact).await.contains(&person.item_title())
            {
                contacts.push(contact);
            }
        }
        for contact in contacts {
            let exclude = self.foreign_sessions(person, &contact).await;
            erase(&self.node, json!({"contact_id": contact, "exclude": exclude})).await;
            self.merges.retain(|(survivor, _)| *survivor != contact);
        }
        self.chats.retain(|(sender, _)| *sender != person);
        self.people[person.0 % TAGS.len()] = Person(person.0 + TAGS.len());
        self.erased.push(person);
    }

    async fn check_store(mut self) {
        assert!(self.node.stop().await.success());
        let data = self.node.data_dir();
        let compacted = self.node.run_cli(&["store", "compact", "--data", &data.display().to_string()]).await;
        assert!(compacted.status.success(), "{compacted:?}");
        assert!(
            !files_containing(&data, &self.chats[0].0.unique_values()[0]).is_empty(),
            "the scan finds stored names"
        );
        for person in &self.erased {
            let is_private =
                self.typed_addresses.iter().all(|(sender, whose)| whose != person || sender == person);
            for value in person
                .unique_values()
                .into_iter()
                .chain([person.item_title()])
                .chain(is_private.then(|| person.email()))
            {
                let files = files_containing(&data, &value);
                assert!(files.is_empty(), "{value} is in {files:?}");
            }
        }
    }
}

async fn run(seed: u64) {
    println!("seed {seed}");
    let mut world = World {
        node: plan().start().await,
        rng_state: seed,
        people: [0, 1, 2].map(Person),
        erased: Vec::new(),
        chats: Vec::new(),
        typed_addresses: Vec::new(),
        mistyped_chats: Vec::new(),
        merges: Vec::new(),
    };
    // Every run has an import and an item for an address that another person has typed.
    let [first, second, third] = world.people;
    world.chat_as(first, second, json!({"sub": first.unique_values()[2]})).await;
    world.import(second).await;
    world.chat_as(first, third, json!({"sub": first.unique_values()[2]})).await;
    world.add_item(third).await;
    for step in 0..STEPS {
        world.step().await;
        if step == STEPS * 2 / 3 {
            world.erase().await;
        }
    }
    for (person, session) in &world.chats {
        world.check_export(*person, &world.contact_of(session).await).await;
    }
    world.check_store().await;
}

#[tokio::test]
async fn no_value_reaches_another_person_or_survives_an_erasure() {
    match std::env::var("CONTACTS_SEED") {
        Ok(seed) => run(seed.parse().expect("CONTACTS_SEED is a number")).await,
        Err(_) => drop(futures_util::future::join_all([1, 2].map(run)).await),
    }
}
