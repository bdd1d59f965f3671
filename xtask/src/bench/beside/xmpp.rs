//! A minimal XMPP load client. A message counts as acknowledged when the server confirms it through stream
//! management (XEP-0198).

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{SocketAddr, TcpStream};
use std::thread::ScopedJoinHandle;
use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use holdfast_testkit::wait::now;

use super::round::Workload;

pub const DOMAIN: &str = "bench.invalid";
pub const SENDER_PREFIX: &str = "sender";
pub const RECIPIENT_PREFIX: &str = "recipient";
const TIMEOUT: Duration = Duration::from_secs(60);
const TAG_BYTES_MAX: u64 = 64 * 1024;
/// Marks a message that is not archived and that tells the recipient to stop.
const END_MARKER: &str = "id='end'";

/// The result of a run in which every acknowledged message was also delivered.
pub struct RunResult {
    pub latencies_us: Vec<u64>,
    /// From the start to the last acknowledgement.
    pub elapsed: Duration,
}

/// A signed-in sender and its recipient.
pub struct UserPair {
    sender: Connection,
    recipient: Connection,
    recipient_address: String,
}

impl UserPair {
    pub fn connect(address: SocketAddr, number: u32, password: &str) -> anyhow::Result<Self> {
        let recipient = Connection::open(address, &format!("{RECIPIENT_PREFIX}{number}"), password)?;
        let mut sender = Connection::open(address, &format!("{SENDER_PREFIX}{number}"), password)?;
        sender.request("<enable xmlns='urn:xmpp:sm:3'/>", "<enabled")?;
        Ok(Self {
            sender,
            recipient,
            recipient_address: format!("{RECIPIENT_PREFIX}{number}@{DOMAIN}/bench"),
        })
    }
}

/// Runs the workload, and returns when every message has been delivered.
pub fn run(pairs: &mut [UserPair], workload: Workload) -> anyhow::Result<RunResult> {
    let began = now();
    std::thread::scope(|scope| {
        let mut threads = Vec::new();
        for UserPair { sender, recipient, recipient_address: to } in pairs {
            let sending = scope.spawn(move || sender.send_until(to, workload, began));
            threads.push((sending, scope.spawn(move || recipient.count_received())));
        }
        let mut all = RunResult { latencies_us: Vec::new(), elapsed: Duration::ZERO };
        for (sending, receiving) in threads {
            let sent = join(sending)?;
            let delivered = join(receiving)?;
            let acknowledged = sent.latencies_us.len();
            ensure!(delivered == acknowledged, "{delivered} of {acknowledged} messages were delivered");
            all.latencies_us.extend(sent.latencies_us);
            all.elapsed = all.elapsed.max(sent.elapsed);
        }
        Ok(all)
    })
}

fn join<T>(thread: ScopedJoinHandle<'_, anyhow::Result<T>>) -> anyhow::Result<T> {
    thread.join().ok().context("an XMPP client panicked")?
}

struct Connection(BufReader<TcpStream>);

impl Connection {
    fn open(address: SocketAddr, user: &str, password: &str) -> anyhow::Result<Self> {
        let stream = TcpStream::connect_timeout(&address, TIMEOUT)?;
        stream.set_nodelay(true)?;
        stream.set_read_timeout(Some(TIMEOUT))?;
        stream.set_write_timeout(Some(TIMEOUT))?;
        let mut connection = Self(BufReader::new(stream));
        let header = format!(
            "<stream:stream to='{DOMAIN}' version='1.0' xmlns='jabber:client' \
             xmlns:stream='http://etherx.jabber.org/streams'>"
        );
        let plain = BASE64_STANDARD.encode(format!("\0{user}\0{password}"));
        let auth = format!("<auth xmlns='urn:ietf:params:xml:ns:xmpp-sasl' mechanism='PLAIN'>{plain}</auth>");
        let bind = "<iq type='set' id='bind'><bind xmlns='urn:ietf:params:xml:ns:xmpp-bind'>\
                    <resource>bench</resource></bind></iq>";
        let features = "</stream:features>";
        for (xml, expected) in
            [(&*header, features), (&auth, "<success"), (&header, features), (bind, "</iq>")]
        {
            connection.request(xml, expected).with_context(|| format!("{user} cannot sign in"))?;
        }
        Ok(connection)
    }

    fn send_until(&mut self, to: &str, workload: Workload, began: Instant) -> anyhow::Result<RunResult> {
        let text = workload.message_text();
        let mut latencies = Vec::new();
        while began.elapsed() < workload.duration {
            let id = latencies.len();
            let sent = now();
            let message = format!(
                "<message to='{to}' type='chat' id='{id}'><body>{text}</body></message>\
                 <r xmlns='urn:xmpp:sm:3'/>"
            );
            self.request(&message, "<a ")?;
            latencies.push(u64::try_from(sent.elapsed().as_micros())?);
        }
        let time = began.elapsed();
        self.0
            .get_mut()
            .write_all(format!("<message to='{to}' type='headline' {END_MARKER}/>").as_bytes())?;
        Ok(RunResult { latencies_us: latencies, elapsed: time })
    }

    /// Counts the messages up to the end marker.
    fn count_received(&mut self) -> anyhow::Result<usize> {
        let mut count = 0;
        loop {
            let tag = self.read_tag()?;
            if tag.contains(END_MARKER) {
                return Ok(count);
            }
            count += usize::from(tag.ends_with("</body>"));
        }
    }

    /// Writes XML, and reads up to a tag that contains `expected`.
    fn request(&mut self, xml: &str, expected: &str) -> anyhow::Result<()> {
        self.0.get_mut().write_all(xml.as_bytes())?;
        while !self.read_tag()?.contains(expected) {}
        Ok(())
    }

    /// The next tag, with the text before it. Fails on XMPP errors.
    fn read_tag(&mut self) -> anyhow::Result<String> {
        let mut bytes = Vec::new();
        self.0
            .by_ref()
            .take(TAG_BYTES_MAX)
            .read_until(b'>', &mut bytes)
            .context("cannot read from ejabberd")?;
        let tag = String::from_utf8(bytes)?;
        ensure!(tag.ends_with('>'), "ejabberd closed the connection");
        let name = tag.rsplit('<').next().unwrap_or_default();
        let is_error = ["error", "stream:error", "fail"].iter().any(|prefix| name.starts_with(prefix));
        ensure!(!is_error, "ejabberd reported an error: {tag}");
        Ok(tag)
    }
}
