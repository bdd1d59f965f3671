"""Opens each kind of email in Roundcube, saves pictures of it, and checks that Roundcube's replies fold.

If `mailpit` is installed, it also prints how well mail programs support the HTML.
"""

import contextlib
import os
import shutil
import smtplib
import sqlite3
import subprocess
import sys
from pathlib import Path

from harness import compose, new_text
from launcher import call
from servers import PASSWORD, is_listening, kill, until
from test_template import Shop

HERE = Path(__file__).resolve().parent
CORA = "cora@customer.test"
CONFIG = """<?php
$config = [
  'db_dsnw' => 'sqlite:///{home}/db', 'temp_dir' => '{home}', 'log_dir' => '{home}', 'plugins' => [],
  'imap_host' => '127.0.0.1:{imap}', 'smtp_host' => '127.0.0.1:{smtp}', 'smtp_user' => '', 'smtp_pass' => '',
  'des_key' => 'only-used-in-this-test-1', 'sent_mbox' => '', 'drafts_mbox' => '', 'reply_mode' => 1,
  'htmleditor' => (int) ($_COOKIE['html'] ?? 0),
];
"""


def write_emails(shop):
    """Sends Cora each kind of email."""

    def ask(subject, text, mailbox="help"):
        message = compose(CORA, text, subject)
        message.replace_header("From", f"Cora Lind <{CORA}>")
        return shop.receive(message, mailbox)

    session = ask("My blanket", "Hello,\n\nmy blanket has not arrived. Where is it?\n\nCora")
    shop.send(session, text="Hello Cora,\n\nwhat is your order number?")
    first = shop.received("cora", "order number")
    reply = compose(CORA, "It is 1042.", "My blanket", parent=first)
    shop.receive(reply)
    text = "Thank you. It **arrives today**, and you can [follow it](https://shop.test/1042)."
    shop.send(session, text=text, complete={})
    shop.received("cora", "arrives today")

    session = ask("Washing", "How do I wash it?")
    text = "By hand:\n\n- in cold water\n- without wringing\n\n![label.png](file:1)\nThis is our label."
    shop.send(session, (HERE / "logo.png").read_bytes(), text=text)
    shop.received("cora", "By hand")
    shop.node.act(session, "conclude", shop.ann)
    shop.received("cora", "from 1 (poor) to 5 (excellent)?\n\n1:")

    ask("Opening hours", "Are you open on Sunday?", "polite")
    shop.received("cora", "Thank you for your email")
    for language, question, answer in (
        ("de", "Gibt es sie in Blau?", "Ja, ab Montag."),
        ("ar", "أين طلبي؟", "يصل غدًا."),
    ):
        shop.node.act(shop.leave_message("cora", question, language), "messages", shop.ann, text=answer)
        shop.received("cora", answer)
    return shop.customers.emails("cora")


def serve(stack, command, port, **keys):
    process = subprocess.Popen(command, start_new_session=True, stderr=subprocess.DEVNULL, **keys)
    stack.callback(kill, process)
    until(command[0], lambda: is_listening(port))
    return f"http://127.0.0.1:{port}"


def start_roundcube(stack, servers):
    home, port = servers.root / "roundcube", servers.reserve_port()
    home.mkdir()
    (servers.root / "mail/cora").symlink_to("customers")
    (home / "config.inc.php").write_text(CONFIG.format(home=home, **servers.ports))
    shutil.copy("/etc/roundcube/defaults.inc.php", home)
    with contextlib.closing(sqlite3.connect(home / "db")) as database:
        database.executescript(Path("/usr/share/roundcube/SQL/sqlite.initial.sql").read_text())
    command = ["php", "-S", f"127.0.0.1:{port}", "-t", "/var/lib/roundcube/public_html"]
    return serve(stack, command, port, env=os.environ | {"ROUNDCUBE_CONFIG_DIR": str(home)})


def score_html(stack, servers, emails):
    web, smtp = servers.reserve_port(), servers.reserve_port()
    command = ["mailpit", "-l", f"127.0.0.1:{web}", "-s", f"127.0.0.1:{smtp}", "--disable-version-check"]
    url = serve(stack, [*command, "-d", servers.root / "mailpit.db"], web, stdout=subprocess.DEVNULL)
    until("Mailpit", lambda: is_listening(smtp))
    for message in emails:
        with smtplib.SMTP("127.0.0.1", smtp, "shop.test") as client:
            client.send_message(message)
        check = call(f"{url}/api/v1/message/latest/html-check", seconds=None)
        print(message["Subject"], {name: round(value) for name, value in check["Total"].items()})


with contextlib.ExitStack() as stack:
    shop = Shop(stack.enter_context)
    emails = write_emails(shop)
    if shutil.which("mailpit"):
        score_html(stack, shop.servers, emails)
    url = start_roundcube(stack, shop.servers)
    script = HERE.parents[1] / "browser/roundcube.mjs"
    command = ["node", script, url, CORA, PASSWORD, str(len(emails)), sys.argv[1]]
    replies = subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout.splitlines()
    events = [shop.find(reply)[1] for reply in replies]
    for number, path in enumerate(shop.servers.files("help", "Processed")):
        shutil.copy(path, f"{sys.argv[1]}/received-{number}.eml")

unfolded = [new_text(event) for event in events if new_text(event) not in replies]
lost = [event["envelope"]["html_omitted"] for event in events if "html_omitted" in event["envelope"]]
print(
    f"{len(events) - len(unfolded)} of {len(events)} replies fold. HTML omitted: {lost}",
    *unfolded,
    sep="\n====\n",
)
sys.exit(bool(unfolded))
