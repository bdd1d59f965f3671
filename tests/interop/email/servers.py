"""Private instances of Postfix and Dovecot, a mock OAuth provider, and a proxy that interrupts connections.

NAME@shop.test are the channels' mailboxes. All of customer.test shares one mailbox, and gone.test bounces.
"""

import contextlib
import os
import select
import shutil
import signal
import smtplib
import socket
import socketserver
import subprocess
import tempfile
import threading
import urllib.parse
from pathlib import Path

from launcher import MockServer, until

PASSWORD = "mailbox-password"
NOBODY = 65534

POSTFIX = """
compatibility_level = 3.6
queue_directory = {root}/queue
data_directory = {root}/postfix-data
maillog_file = {root}/postfix.log
maillog_file_prefixes = {root}
myhostname = mx.shop.test
mydestination =
alias_maps =
inet_interfaces = 127.0.0.1
inet_protocols = ipv4
default_transport = error
relay_transport = error
in_flow_delay = 0
# A login while Dovecot is down stops the submission service for this time.
service_throttle_time = 1s
message_size_limit = 0
virtual_mailbox_limit = 0
virtual_mailbox_domains = shop.test customer.test gone.test
virtual_mailbox_base = {root}/mail
virtual_mailbox_maps = texthash:{root}/mailboxes
virtual_uid_maps = static:{nobody}
virtual_gid_maps = static:{nobody}
smtpd_peername_lookup = no
smtpd_reject_unlisted_recipient = no
smtpd_recipient_restrictions = check_recipient_access inline:{{rejected@customer.test=REJECT}}
smtpd_tls_chain_files = {root}/server.key {root}/server.pem
smtpd_sasl_type = dovecot
smtpd_sasl_path = {root}/auth
"""
POSTFIX_SERVICES = """
127.0.0.1:{smtp} inet n - n - - smtpd
127.0.0.1:{submission} inet n - n - - smtpd -o smtpd_tls_security_level=encrypt -o smtpd_sasl_auth_enable=yes
  -o smtpd_client_restrictions=permit_sasl_authenticated,reject -o max_use=1
cleanup unix n - n - 0 cleanup
qmgr unix n - n 300 1 qmgr
tlsmgr unix - - n 1000? 1 tlsmgr
rewrite unix - - n - - trivial-rewrite
bounce unix - - n - 0 bounce
defer unix - - n - 0 bounce
trace unix - - n - 0 bounce
proxymap unix - - n - - proxymap
error unix - - n - - error
retry unix - - n - - error
virtual unix - n n - 1 virtual
anvil unix - - n - 1 anvil
postlog unix-dgram n - n - 1 postlogd
"""
DOVECOT = """
base_dir = {root}/dovecot
state_dir = {root}/dovecot-state
log_path = {root}/dovecot.log
protocols = imap
listen = 127.0.0.1
ssl_cert = <{root}/server.pem
ssl_key = <{root}/server.key
auth_mechanisms = plain login xoauth2
auth_failure_delay = 0
mail_location = maildir:{root}/mail/%n
mail_fsync = never
namespace inbox {{
  inbox = yes
}}
namespace public {{
  type = public
  prefix = Public.
  list = children
  location = maildir:{root}/mail/%n/public
}}
passdb {{
  driver = oauth2
  mechanisms = xoauth2
  args = {root}/oauth.conf
}}
passdb {{
  driver = static
  mechanisms = plain login
  args = password={password} nodelay=y
}}
userdb {{
  driver = static
  args = uid={nobody} gid={nobody} allow_all_users=yes
}}
service imap-login {{
  chroot =
  inet_listener imap {{
    port = {imap}
  }}
  inet_listener imaps {{
    port = {imaps}
  }}
}}
service auth {{
  unix_listener {root}/auth {{
    user = postfix
  }}
}}
service anvil {{
  chroot =
  unix_listener anvil-auth-penalty {{
    mode = 0
  }}
}}
"""


def serve(server):
    server.daemon_threads = True
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server.server_address[1]


class OAuth(MockServer):
    """Issues tokens for the mailbox that the client id names, and describes them to Dovecot."""

    def __init__(self):
        self.requests, self.tokens = [], {}
        super().__init__(self.respond, {"Content-Type": "application/json"}, methods=("GET", "POST"))

    def respond(self, request):
        if request.command == "GET":
            name = self.tokens.get(request.path.rpartition("=")[2])
            return (200, {"email": f"{name}@shop.test"}) if name else (401, {"error": "expired"})
        form, token = dict(urllib.parse.parse_qsl(request.body.decode())), os.urandom(8).hex()
        self.requests.append(form)
        self.tokens[token] = form["client_id"]
        rotated = {"refresh_token": f"after-{token}"} if form["client_id"] == "rotating" else {}
        return 200, {"access_token": token, "expires_in": 3600} | rotated


class Proxy(socketserver.ThreadingTCPServer):
    """Forwards to a port. It closes a connection instead of forwarding data that matches `cut_at`.

    Data that contains `hold_at` waits for `released`. If `answer` returns bytes for a client's data, they
    are the response, and the server does not get the data.
    """

    class Handler(socketserver.BaseRequestHandler):
        def handle(self):
            with (
                contextlib.suppress(OSError),
                socket.create_connection(("127.0.0.1", self.server.target)) as peer,
            ):
                while True:
                    source = select.select([self.request, peer], [], [])[0][0]
                    data, pattern = source.recv(65536), self.server.cut_at
                    if not data or pattern and pattern.search(data):
                        self.server.cuts += bool(data)
                        return
                    if self.server.hold_at and self.server.hold_at in data:
                        self.server.released.wait()
                    is_command = source is not peer and self.server.answer
                    # A client may write a command in pieces.
                    while is_command and not data.endswith(b"\n") and (more := source.recv(65536)):
                        data += more
                    if is_command and (response := self.server.answer(data)):
                        self.request.sendall(response)
                    else:
                        (self.request if source is peer else peer).sendall(data)

    def __init__(self, target):
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.target, self.cut_at, self.cuts = target, None, 0
        self.hold_at, self.released = None, threading.Event()
        self.answer = None
        self.port = serve(self)


def read_listed(path):
    """Empty if a server has moved or deleted the file since it was listed."""
    try:
        return path.read_bytes()
    except FileNotFoundError:
        return b""


def is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def kill(process):
    """Kills a server with its children."""
    with contextlib.suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGKILL)
    process.wait()


class MailServers(contextlib.ExitStack):
    def __init__(self, mailboxes):
        super().__init__()
        self.root = Path(self.enter_context(tempfile.TemporaryDirectory(ignore_cleanup_errors=True)))
        self.root.chmod(0o755)
        self.oauth = OAuth()
        self.ports = {name: self.reserve_port() for name in ("smtp", "submission", "imap", "imaps")}
        self.make_certificates()
        self.configure(mailboxes)
        try:
            self.start_dovecot()
            self.callback(lambda: kill(self.dovecot))
            self.callback(kill, self.start(["/usr/lib/postfix/sbin/master", "-d", "-c", self.root], "smtp"))
        except BaseException:
            self.close()
            raise

    def reserve_port(self):
        """A bound socket keeps other programs off the port while its server restarts."""
        holder = self.enter_context(socket.socket())
        holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        holder.bind(("127.0.0.1", 0))
        return holder.getsockname()[1]

    def make_certificates(self):
        leaf = (
            "-CA ca.pem -CAkey ca.key -addext subjectAltName=IP:127.0.0.1 -addext basicConstraints=CA:FALSE"
        )
        for name, options in (("ca", ""), ("server", leaf)):
            key = f"-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout {name}.key"
            command = f"openssl req -x509 -days 999 {key} -out {name}.pem -subj /CN={name} {options}"
            subprocess.run(command.split(), cwd=self.root, check=True, capture_output=True)

    def configure(self, mailboxes):
        files = {
            "main.cf": POSTFIX,
            "master.cf": POSTFIX_SERVICES,
            "dovecot.conf": DOVECOT,
            "oauth.conf": f"tokeninfo_url = {self.oauth.url}/?token=\n",
            "mailboxes": "".join(f"{it}@shop.test {it}/\n" for it in mailboxes)
            + "@customer.test customers/\n",
        }
        for name, text in files.items():
            (self.root / name).write_text(
                text.format(root=self.root, nobody=NOBODY, password=PASSWORD, **self.ports)
            )
            # Postfix waits until a file is no longer new.
            os.utime(self.root / name, (1, 1))
        queues = ["active", "bounce", "defer", "deferred", "incoming", "pid", "private", "public", "trace"]
        for name in ["mail", "postfix-data", *(f"queue/{it}" for it in queues)]:
            (self.root / name).mkdir(parents=True)
            shutil.chown(self.root / name, NOBODY if name == "mail" else "postfix")

    def start(self, command, port):
        process = subprocess.Popen(command, start_new_session=True, stdin=subprocess.DEVNULL)
        until(command[0], lambda: process.poll() is not None or is_listening(self.ports[port]))
        assert process.poll() is None, "".join(log.read_text() for log in self.root.glob("*.log"))
        return process

    def start_dovecot(self):
        self.dovecot = self.start(["dovecot", "-F", "-c", self.root / "dovecot.conf"], "imap")

    @contextlib.contextmanager
    def dovecot_killed(self):
        kill(self.dovecot)
        until("Dovecot's port", lambda: not any(is_listening(self.ports[it]) for it in ("imap", "imaps")))
        # As after a reboot, no lock of a dead process remains.
        for lock in self.root.glob("mail/**/*.lock"):
            lock.unlink()
        yield
        self.start_dovecot()

    def renumber(self, mailbox):
        """Gives the inbox new UIDs and another UIDVALIDITY."""
        with self.dovecot_killed():
            for index in self.root.glob(f"mail/{mailbox}/dovecot.*"):
                index.unlink()
            (self.root / f"mail/{mailbox}/dovecot-uidlist").write_text("3 V12345 N1000\n")

    def send(self, mailbox, *messages):
        with smtplib.SMTP("127.0.0.1", self.ports["smtp"], "customer.test") as client:
            for message in messages:
                client.sendmail("sender@customer.test", f"{mailbox}@shop.test", bytes(message))

    def has(self, mailbox, folder, part):
        return any(part in read_listed(it) for it in self.files(mailbox, folder))

    def place(self, mailbox, message, arrived=None):
        """Puts an email into the inbox unchanged, with this time of arrival."""
        path, inbox = self.root / os.urandom(8).hex(), self.root / "mail" / mailbox / "new"
        path.write_bytes(bytes(message))
        shutil.chown(path, NOBODY)
        os.utime(path, arrived and (arrived, arrived))
        until("the inbox", inbox.exists)
        path.rename(inbox / path.name)

    def files(self, mailbox, folder=""):
        directory = self.root / "mail" / mailbox / f".{folder}"
        paths = [*directory.glob("new/*"), *directory.glob("cur/*")]
        # Dovecot may move a file between the two listings.
        return list({path.name.partition(":")[0]: path for path in paths}.values())

    def count(self, mailbox, folder=""):
        return len(self.files(mailbox, folder))
