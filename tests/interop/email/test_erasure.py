"""What erasure and retention delete from the mailbox, and what the review list and bounces disclose."""

import copy
import imaplib
import unittest

from harness import Customers, Node, channel, compose, form, quoted, text_of, until
from launcher import status_of
from servers import PASSWORD, MailServers, Proxy, read_listed

TABLES = """
[privacy]
team_reading = true
retention_delay = "0s"
[service.team]
unit = "demo"
queue = "support"
async = true
inbox = true
[service.brief]
unit = "demo"
queue = "support"
async = true
inbox = true
keep = "1s"
"""


def setUpModule():
    global servers, node, customers, ann, proxy
    servers = unittest.enterModuleContext(MailServers(["help", "basic", "brief", "kept"]))
    append("Sales", None)
    proxy = Proxy(servers.ports["imap"])
    proxy.answer = without_extensions
    proxied = f"imap://127.0.0.1:{proxy.port}?tls=none"
    tables = [
        channel(servers, "help", service="team", rate=100),
        channel(servers, "sales", service="team", folder="Sales", imap_username="help@shop.test"),
        channel(servers, "basic", service="team", imap=proxied),
        channel(servers, "brief", service="brief", imap=proxied),
    ]
    node, customers = unittest.enterModuleContext(Node(servers, TABLES + "".join(tables))), Customers(servers)
    ann = node.sign_in("ann")


def without_extensions(command):
    """Without MOVE and UIDPLUS, a moved email also stays in the inbox, flagged as deleted."""
    tag, _, verb = command.strip().partition(b" ")
    return verb == b"CAPABILITY" and b"* CAPABILITY IMAP4rev1\r\n%s OK done\r\n" % tag


def copies(word, mailbox="help"):
    """The folder of each email that has the word."""
    folders = ["", *(it.name[1:] for it in (servers.root / "mail" / mailbox).glob(".*"))]
    found = [
        it for it in folders for path in servers.files(mailbox, it) if word.encode() in read_listed(path)
    ]
    return sorted(it or "INBOX" for it in found)


def deliver(message, mailbox="help"):
    def moved():
        return servers.count(mailbox, "Processed") + servers.count(mailbox, "Review")

    before = moved()
    servers.place(mailbox, message)
    until("the move", lambda: moved() > before)


def start(message, mailbox="help"):
    known = {it["session"] for it in node.records()}
    deliver(message, mailbox)
    (session,) = until("the conversation", lambda: {it["session"] for it in node.records()} - known)
    node.wait(session, type="identified")
    return session


def append(folder, message):
    with imaplib.IMAP4("127.0.0.1", servers.ports["imap"]) as imap:
        imap.login("help@shop.test", PASSWORD)
        imap.create(folder)
        if message:
            imap.append(folder, None, None, bytes(message))


def contact_of(session):
    return {"contact_id": node.events(session, type="identified")[0]["contact_id"]}


def request(target):
    count = node.call("/v1/admin/erasures?dry_run=true", target)["count"]
    erasure = node.call("/v1/admin/erasures", target | {"reference": "R", "confirmed_count": count})
    return f"/v1/admin/erasures/{erasure['id']}"


def finish(path, expected="complete"):
    until(f"a {expected} erasure", lambda: node.call(path)["status"] == expected)


def status(*arguments):
    return status_of(node.call, *arguments)


def review(**keys):
    return node.call("/v1/channels/help/review", **keys)["emails"]


def divert(sender, text):
    """Marks the sender as spam, and returns their conversation and the entry of a later email."""
    session = start(compose(sender, "First", "First"))
    node.act(session, "conclude", ann, spam=True)
    node.wait(session, type="stopped")
    subjects = (f"Offer {number}" for number in range(100))

    def attempt():
        deliver(compose(sender, text, next(subjects)))
        return [it for it in review() if it["from"] == f"{sender}@customer.test"]

    return session, until("a diverted email", attempt)[0]


class Erasure(unittest.TestCase):
    def test_every_copy_is_deleted_before_the_certificate_and_no_other_email(self):
        first = compose("cora", "quokka, card 4111 1111 1111 1111")
        session = start(first)
        node.act(session, "messages", ann, text="Hello", cc=["max@customer.test", "left@gone.test"])
        sent = customers.wait("cora")
        until("the bounce", lambda: servers.has("help", "Processed", b"left@gone.test"))
        deliver(compose("max", "About her quokka", parent=sent))
        deliver(first)
        append("Sent", sent)
        append("Archive", first)
        append("Junk", compose("cora", "quokka again", "Other"))
        head = bytes(compose("cora", "", "Broken quokka")).partition(b"Content-Type")[0]
        start(head + b"Content-Type: multipart/mixed\r\n\r\nText")
        start(compose("site", "quokka by form", "Form", Reply_To="cora@customer.test"))
        node.call(f"/v1/sessions/{session}/block", {"for": "1h"}, method="PUT")
        deliver(compose("cora", "blocked quokka", "Blocked"))
        self.assertEqual(set(copies("quokka")), {"Archive", "Junk", "Processed", "Review", "Sent"})

        start(compose("kim", "numbat, says cora@customer.test", "Mention"))
        same_id = compose("lee", "numbat")
        same_id.replace_header("Message-ID", first["Message-ID"])
        start(same_id)
        append("Junk", compose("kim", "numbat", "Junk"))
        target = contact_of(session)
        preview = node.call("/v1/admin/erasures?dry_run=true", target)
        finish(request(target))
        self.assertEqual(copies("quokka") + copies("left@gone.test"), [])
        self.assertEqual(copies("numbat"), ["Junk", "Processed", "Processed"])
        self.assertEqual(preview["mailboxes"], ["help"])

    def test_nested_personal_folders_are_searched_and_a_public_one_is_not_changed(self):
        message = compose("dana", "dingo")
        session = start(message)
        for folder in ("Public.Legal", "Customers.2026"):
            append(folder, message)
        finish(request(contact_of(session)))
        self.assertEqual(copies("dingo"), [])
        self.assertEqual(len(list((servers.root / "mail/help/public/.Legal").glob("[cn]*/*"))), 1)

    def test_an_email_stays_while_another_channel_of_the_account_has_it(self):
        message = compose("tara", "tapir")
        first = start(message)
        append("Sales", message)
        (second,) = until(
            "the copy", lambda: [it["session"] for it in node.records() if it.get("channel") == "sales"]
        )
        until("the move", lambda: copies("tapir") == ["Processed"] * 2)
        finish(request({"session": first}))
        self.assertEqual(copies("tapir"), ["Processed"] * 2)
        finish(request({"session": second}))
        self.assertEqual(copies("tapir"), [])

    def test_an_answer_to_an_expired_conversation_keeps_its_quote_when_keep_is_removed(self):
        def has_expired():
            own.call("/v1/admin/retention/passes", method="POST")
            until("the pass", lambda: not own.call("/v1/admin/retention")["pass_requested"])
            return not list(own.records())

        tables = TABLES + channel(servers, "kept", service="brief")
        with Node(servers, tables) as own:
            first = compose("erin", "The lid is broken")
            deliver(first, "kept")
            own.act(own.session("erin"), "conclude")
            until("the expiry", has_expired)
            own.kill()
            (center,) = own.directory.glob("center*.toml")
            center.write_text(center.read_text().replace('keep = "1s"\n', ""))
            own.start()
            own.threads.clear()
            deliver(compose("erin", "Any news?" + quoted(first), parent=first), "kept")
            self.assertIn("The lid is broken", own.events(own.session("erin"), email=True)[0]["text"])

    def test_held_and_excluded_emails_stay_and_so_does_another_senders_copy(self):
        message = compose("hugo", "wombat erased", "One")
        twin = copy.deepcopy(message)
        twin.replace_header("From", "twin@customer.test")
        erased, _ = start(message), start(twin)
        held, excluded = (start(compose("hugo", f"wombat {it}", it)) for it in ("held", "excluded"))
        hold = node.call("/v1/admin/holds", {"session": held, "reference": "Case"})["hold"]["id"]
        path = request(contact_of(erased) | {"exclude": [excluded]})
        finish(path, "partial")
        self.assertEqual([len(copies(it)) for it in ("wombat erased", "twin@", "wombat held")], [1, 1, 1])
        node.call(f"/v1/admin/holds/{hold}", method="DELETE")
        finish(path)
        self.assertEqual([len(copies(it)) for it in ("wombat held", "wombat excluded")], [0, 1])

    def test_an_unavailable_server_delays_only_the_certificate_also_across_a_restart(self):
        session = start(compose("olga", "dingo"), "basic")
        start(compose("pia", "bilby"), "basic")
        self.assertEqual(copies("dingo", "basic"), ["INBOX", "Processed"])
        with servers.dovecot_killed():
            path = request({"session": session})
            until("the error", lambda: (it := node.call(path)).get("last_error") or it["certificates"])
            waiting, transcript = node.call(path), status(f"/v1/records/{session}/transcript")
            node.kill()
        node.start()
        self.assertRegex(waiting.get("last_error", ""), "mailbox of `basic`.*unavailable")
        self.assertEqual((waiting["certificates"], transcript), (0, 410))
        finish(path)
        self.assertEqual((copies("dingo", "basic"), copies("bilby", "basic")), ([], ["INBOX", "Processed"]))
        self.assertEqual(servers.count("basic", "Processed"), 1)

    def test_retention_deletes_the_emails_of_expired_conversations_and_retries(self):
        def run_pass():
            node.call("/v1/admin/retention/passes", method="POST")
            until("the pass", lambda: not node.call("/v1/admin/retention")["pass_requested"])
            return status(f"/v1/records/{session}/transcript") == 410

        session = start(compose("rita", "koala", "Old"), "brief")
        start(compose("rita", "possum", "Open"), "brief")
        proxy.answer = lambda it: b"%s NO busy\r\n" % it.split()[0] if b"HEADER.FIELDS" in it else None
        try:
            node.act(session, "conclude", ann)
            until("the expiry", run_pass)
            self.assertTrue(copies("koala", "brief"))
        finally:
            proxy.answer = without_extensions
        run_pass()
        self.assertEqual((copies("koala", "brief"), copies("possum", "brief")), ([], ["INBOX", "Processed"]))


class Review(unittest.TestCase):
    def test_team_reading_neither_shows_nor_releases_an_email(self):
        _, entry = divert("seo", "Buy now")
        self.assertEqual(
            {(it["from"], it["subject"], it.get("id")) for it in review(token=ann)}, {(None,) * 3}
        )
        self.assertEqual(status(f"/v1/channels/help/review/{entry['id']}/release", {}, ann), 403)

    def test_the_list_shows_no_email_of_an_erased_sender(self):
        session, _ = divert("vera", "echidna")
        finish(request(contact_of(session)))
        self.assertNotIn("vera@", str(review()))
        self.assertEqual(copies("echidna"), [])
        # As if a release that deleted no email had erased her.
        append("Review", compose("vera", "Left over", "Private"))
        self.assertEqual([review()[0][it] for it in ("reason", "from", "subject")], ["spam", None, None])


class Bounces(unittest.TestCase):
    def test_a_note_gives_only_the_position_of_a_bcc(self):
        session = start(compose("bea", "Question"))
        fields = {
            "text": "Answer",
            "cc": ["open@gone.test"],
            "bcc": ["boss@customer.test", "hidden@gone.test"],
        }
        node.send_email(f"/v1/sessions/{session}/messages", "bounce-1", form(fields, {}))
        self.assertEqual(text_of(customers.wait("boss")).split()[0], "Answer")
        notes = until(
            "the notes", lambda: "gone.test" in (it := str(node.events(session, type="note"))) and it
        )
        self.assertNotIn("hidden@", notes)
        self.assertRegex(notes, "open@gone.test.*Bcc recipient 2|Bcc recipient 2.*open@gone.test")
