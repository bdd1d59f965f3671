"""The emails that wait in the demo's mailbox."""

import email.policy
import email.utils
import struct
import zlib
from email.message import EmailMessage

ORDER = """<div style="font-family: Arial, sans-serif">
<p>Hello,</p>
<p>This is our revised order for the new kitchen. Please confirm the items
<b style="color: #c00000">in red</b>, and cancel the one that is <s>crossed out</s>.</p>
<table border="1" cellpadding="6" style="border-collapse: collapse">
<tr style="background-color: #eeeeee"><th>Item</th><th>Quantity</th></tr>
<tr><td>Steel wok, 30 cm</td><td>4</td></tr>
<tr style="color: #c00000"><td>Cast iron pan, 28 cm</td><td>12</td></tr>
<tr style="color: #c00000"><td>Oak cutting board</td><td>6</td></tr>
<tr><td><s>Kettle</s></td><td><s>2</s></td></tr>
</table>
<p>Marco, in Cc, takes the delivery.</p>
<p>Elena Rossi<br><span style="color: #777777">Trattoria Rossi ·
<a href="https://example.com/">example.com</a></span></p></div>"""
COLOR = """<p>Hi,</p><p>Do you have the <b>enamel casserole</b> in a color that goes with these tiles?</p>
<p><img src="cid:tiles@example.org" alt="Blue tiles" width="240" height="120"></p><p>Thanks,<br>Noah</p>"""


def compose(sender, subject, text, html=None, cc=""):
    """An email from a verified sender, as the mail server stores it."""
    message = EmailMessage(email.policy.SMTP.clone(max_line_length=998))
    domain = email.utils.parseaddr(sender)[1].partition("@")[2]
    message["Authentication-Results"] = f"mx.shop.example; dmarc=pass header.from={domain}"
    message["From"], message["To"], message["Subject"] = sender, "care@shop.example", subject
    message["Date"], message["Message-ID"] = email.utils.formatdate(), email.utils.make_msgid(domain=domain)
    if cc:
        message["Cc"] = cc
    message.set_content(html or text, "html" if html else "plain")
    return message


def tiles():
    """A PNG picture."""

    def chunk(kind, data):
        return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))

    def pixel(x, y):
        return (
            b"\xee\xee\xe6"
            if min(x % 40, y % 40) < 3
            else bytes([40, 100 + (x // 40 + y // 40) % 3 * 20, 170])
        )

    rows = b"".join(b"\0" + b"".join(pixel(x, y) for x in range(240)) for y in range(120))
    header = struct.pack(">IIBBBBB", 240, 120, 8, 2, 0, 0, 0)
    return (
        b"\x89PNG\r\n\x1a\n"
        + chunk(b"IHDR", header)
        + chunk(b"IDAT", zlib.compress(rows))
        + chunk(b"IEND", b"")
    )


def emails():
    """Each email with its folder."""
    order = compose(
        "Elena Rossi <elena@example.com>",
        "Revised order 48311",
        "",
        ORDER,
        "Marco Bianchi <marco@example.com>",
    )
    order.add_attachment("Deliver on weekdays from 9 to 11, at the back door.\n", filename="delivery.txt")
    color = compose("Noah Fischer <noah.fischer@example.org>", "Which color goes with my kitchen?", "", COLOR)
    color.add_related(
        tiles(), "image", "png", cid="<tiles@example.org>", filename="tiles.png", disposition="inline"
    )
    prize = compose("Prize Office <prizes@example.net>", "You have won", "Claim your prize today!")
    prize["X-Spam-Flag"] = "YES"
    voucher = compose(
        "Yuki Tanaka <yuki.tanaka@example.net>", "My voucher does not work", "The code SPRING20 is rejected."
    )
    return [("INBOX", order), ("INBOX", color), ("INBOX", prize), ("Junk", voucher)]
