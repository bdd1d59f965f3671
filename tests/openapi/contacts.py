"""Calls every contact operation."""

from harness import KEY, until

CONFIGURATION = """
[contacts]

[crm_link.account]
title = "Open in CRM"
url = "https://crm.example.com/accounts/{{ contact.email }}"
"""


def tour(listeners):
    public, staff = listeners["public"], listeners["staff"]

    def email(address):
        return [{"kind": "email", "value": address}]

    def create(address):
        body = {"identifiers": email(address), "attributes": {"name": "Cora Lind"}}
        return staff.request("POST /v1/contacts", KEY, json=body).json()["contact_id"]

    contact, other = create("cora@example.com"), create("lind@example.com")
    path = f"/v1/contacts/{contact}"
    session = public.request("POST /v1/sessions", status=201, json={"service": "support"}).json()["session"]
    staff.request(f"POST /v1/sessions/{session}/identify", KEY, json={"contact_id": contact})
    assert staff.request(f"GET /v1/sessions/{session}/links", KEY).json()["links"]
    item = {"identifiers": email("cora@example.com"), "kind": "call", "title": "Billing"}
    staff.request("POST /v1/contacts/items", KEY, json=item)
    until("the history", lambda: len(staff.request(f"GET {path}/history", KEY).json()["entries"]) == 2)
    assert staff.request("GET /v1/contacts?q=cora", KEY).json()["contacts"]
    staff.request(f"GET /v1/records?contact_id={contact}", KEY)
    since = staff.request("GET /v1/records?changed_since=2100-01-01", KEY).json()["next_changed_since"]
    until(
        "the changes", lambda: staff.request(f"GET /v1/records?changed_since={since}", KEY).json()["records"]
    )
    staff.request("GET /v1/records?changed_since=2020-01-01", KEY, 410)
    staff.request(f"GET /v1/sessions/{session}/events", KEY)
    search(staff, session)
    note = staff.request(f"POST {path}/notes", KEY, json={"text": "Prefers email"}).json()["note_id"]
    staff.request(f"GET {path}/notes", KEY)
    staff.request(f"DELETE {path}/notes/{note}", KEY, 204)
    staff.request(f"POST {path}/merge", KEY, json={"from": other})
    version = {"If-Match": staff.request(f"GET {path}", KEY).headers["etag"]}
    staff.request(f"PATCH {path}", KEY, 200, version, json={"set": {"plan": "gold"}})
    staff.request(f"POST {path}/split", KEY, json={"member": other})


def search(staff, session):
    """Finds the item, and a conversation by its greeting."""
    assert staff.request(f"GET /v1/records/{session}/matches?q=welcome", KEY).json()["seqs"]
    until(
        "the item", lambda: staff.request("GET /v1/contacts/items?q=billing", KEY, None).json().get("items")
    )
    until("the record", lambda: staff.request("GET /v1/records?q=welcome", KEY).json()["records"])


def use_generated_client(api):
    """Creates, changes and reads a contact with typed bodies and responses."""
    models = api.models
    email = models.IdentifierInput(kind=models.IdentifierKind.EMAIL, value="Cora@example.com")
    created = api("contacts.create_contact", body=models.CreateContact(identifiers=[email]))
    edit = models.EditContact.from_dict({"set": {"plan": "gold"}})
    api("contacts.edit_contact", created.contact_id, body=edit, if_match=str(created.version))
    api("contacts.add_contact_note", created.contact_id, body=models.AddNote(text="Prefers email"))
    api("contacts.add_contact_item", body=models.AddItem(identifiers=[email], kind="call", title="Billing"))
    found = api("contacts.search_contacts", email="cora@example.com").contacts
    assert [contact.contact_id for contact in found] == [created.contact_id]
    assert api("contacts.get_contact", created.contact_id).attributes["plan"] == "gold"
    assert api("contacts.list_contact_notes", created.contact_id).notes[0].text == "Prefers email"
    assert api("contacts.get_contact_history", created.contact_id).entries[0].item.title == "Billing"
