"""Sends transcripts through aiosmtpd, which requires TLS and AUTH, and reads them with Python's parser."""

import email.policy
import logging
import ssl
import subprocess
import tempfile
import warnings

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult
from harness import Customer, free_port, node

logging.getLogger("mail.log").setLevel(logging.ERROR)
warnings.filterwarnings("ignore", module="aiosmtpd")
STEP = 'mail = "cora@example.com"\nsubject = { en = "Your chat", de = "Ihr Gespräch" }'
TEXT = "Die Größe stimmt nicht.\n.\nDanke"


class Inbox:
    def __init__(self):
        self.received = []

    async def handle_DATA(self, server, session, envelope):
        encrypted = server.transport.get_extra_info("ssl_object") is not None
        message = email.message_from_bytes(envelope.content, policy=email.policy.default)
        self.received.append(((encrypted, session.authenticated, session.host_name), message))
        return "250 OK"


def authenticate(_server, _session, _envelope, _mechanism, login):
    return AuthResult(success=(login.login, login.password) == (b"chat", b"p@ss word"), handled=False)


def check(name, certificate, url, expected, **options):
    inbox, port = Inbox(), free_port()
    server = Controller(inbox, hostname="127.0.0.1", port=port, authenticator=authenticate, **options)
    server.start()
    try:
        tables = f'[mail]\nsmtp = "{url}@127.0.0.1:{port}"\nfrom = "Shop <chat@shop.example>"'
        with node(tables, [STEP], SSL_CERT_FILE=certificate) as public:
            result = Customer(public, text=TEXT, data={"customer.language": "de"}).result()
    finally:
        server.stop()
    assert (result, len(inbox.received)) == (expected, int(expected == "ok")), (name, result)
    for session, message in inbox.received:
        assert session == (True, True, "shop.example"), session
        assert (message["Subject"], message["MIME-Version"]) == ("Ihr Gespräch", "1.0")
        assert message.get_content().split()[-6:] == TEXT.split(), message.get_content()
    print(f"email, {name}: {result}, as expected")


with tempfile.TemporaryDirectory() as directory:
    certificate, key = f"{directory}/certificate.pem", f"{directory}/key.pem"
    command = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=mail -addext subjectAltName=IP:127.0.0.1"
    command += " -addext basicConstraints=critical,CA:FALSE"
    subprocess.run([*command.split(), "-out", certificate, "-keyout", key], check=True, capture_output=True)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate, key)
    starttls = {"tls_context": tls, "require_starttls": True, "auth_required": True}
    login = "chat:p%40ss%20word"

    check("STARTTLS and AUTH PLAIN", certificate, f"smtp://{login}", "ok", **starttls)
    only_login = starttls | {"auth_exclude_mechanism": ["PLAIN"]}
    check("STARTTLS and AUTH LOGIN", certificate, f"smtp://{login}", "ok", **only_login)
    check("implicit TLS", certificate, f"smtps://{login}", "ok", ssl_context=tls, auth_require_tls=False)
    check("wrong password", certificate, "smtp://chat:wrong", "refused", **starttls)
    check("no STARTTLS", certificate, f"smtp://{login}", "refused", auth_require_tls=False)
