//! An IMAP server for the generator's mailboxes, with only the commands by which the tier reads an inbox.

use super::mailbox::{Mailbox, Mailboxes, StoredMail};
use crate::centre::http::{Stream, Wire};
use std::io::{self, Write};
use std::ops::RangeInclusive;
use std::sync::Arc;

const LINE_BYTES_MAX: usize = 16 << 10;

/// Serves one connection of the tier, until that closes it.
pub(in crate::centre) async fn serve(mailboxes: Arc<Mailboxes>, stream: impl Stream) -> io::Result<()> {
    let mut session = Session { wire: Wire::new(stream), mailbox: None, announced: 0 };
    session.wire.output.extend(b"* OK load generator\r\n");
    loop {
        let line = session.line().await?;
        let words: Vec<&str> = line.split_whitespace().map(|word| word.trim_matches('"')).collect();
        let [tag, command @ ..] = &words[..] else { continue };
        let outcome = match (command, session.mailbox.clone()) {
            (["CAPABILITY"], _) => {
                write!(session.wire.output, "* CAPABILITY IMAP4rev1 IDLE\r\n").map(|()| OK)
            }
            (["LOGIN", address, password], _) => {
                session.mailbox = mailboxes.sign_in(address, password);
                Ok(if session.mailbox.is_some() { OK } else { "NO [AUTHENTICATIONFAILED] wrong password" })
            }
            (["LOGOUT"], _) => write!(session.wire.output, "* BYE bye\r\n").map(|()| OK),
            (["NOOP"], Some(mailbox)) => session.announce(&mailbox).map(|()| OK),
            (["EXAMINE", "INBOX"], Some(mailbox)) => session.examine(&mailbox).map(|()| OK),
            (["IDLE"], Some(mailbox)) => session.idle(&mailbox).await.map(|()| OK),
            // All mails are of this run, so further conditions on their dates make no difference.
            (["UID", "SEARCH", "UID", uids, ..], Some(mailbox)) => {
                session.search(&mailbox, uids).map(|()| OK)
            }
            (["UID", "FETCH", uids, ..], Some(mailbox)) => {
                session.fetch(&mailbox, uids, line.contains("BODY.PEEK[]")).map(|()| OK)
            }
            _ => Ok("BAD the load generator has no such command"),
        }?;
        write!(session.wire.output, "{tag} {outcome}\r\n")?;
    }
}

const OK: &str = "OK done";

struct Session<S> {
    wire: Wire<S>,
    mailbox: Option<Mailbox>,
    /// The count of mails that the client was last told. A mail's place is its UID.
    announced: u32,
}

impl<S: Stream> Session<S> {
    /// Safe to cancel.
    async fn line(&mut self) -> io::Result<String> {
        loop {
            match self.wire.unread().iter().position(|byte| *byte == b'\n') {
                Some(end) => return Ok(String::from_utf8_lossy(self.wire.take(end + 1)).into_owned()),
                None if self.wire.unread().len() < LINE_BYTES_MAX => self.wire.receive().await?,
                None => return Err(io::Error::other("too long a line")),
            }
        }
    }

    fn examine(&mut self, mailbox: &Mailbox) -> io::Result<()> {
        self.announced = mailbox.watch().borrow().last_uid;
        let (count, next) = (self.announced, self.announced + 1);
        write!(
            self.wire.output,
            "* {count} EXISTS\r\n* OK [UIDVALIDITY 1] ok\r\n* OK [UIDNEXT {next}] ok\r\n"
        )
    }

    fn announce(&mut self, mailbox: &Mailbox) -> io::Result<()> {
        let count = mailbox.watch().borrow().last_uid;
        if std::mem::replace(&mut self.announced, count) == count {
            return Ok(());
        }
        write!(self.wire.output, "* {count} EXISTS\r\n")
    }

    /// Announces new mails until the client's next line.
    async fn idle(&mut self, mailbox: &Mailbox) -> io::Result<()> {
        let mut mails = mailbox.watch();
        self.wire.output.extend(b"+ idling\r\n");
        loop {
            self.announce(mailbox)?;
            tokio::select! {
                done = self.line() => return done.map(drop),
                _ = mails.changed() => {}
            }
        }
    }

    fn search(&mut self, mailbox: &Mailbox, uids: &str) -> io::Result<()> {
        if let Some(first) = uids.strip_suffix(":*").and_then(|first| first.parse().ok()) {
            mailbox.note_read_before(first);
        }
        self.wire.output.extend(b"* SEARCH");
        self.each_of(mailbox, uids, |output, mail| write!(output, " {}", mail.uid))?;
        write!(self.wire.output, "\r\n")
    }

    fn fetch(&mut self, mailbox: &Mailbox, uids: &str, wants_text: bool) -> io::Result<()> {
        self.each_of(mailbox, uids, |output, StoredMail { uid, arrived_at, text }| {
            let (size, date) = (text.len(), arrived_at.strftime("%d-%b-%Y %H:%M:%S +0000"));
            if wants_text {
                write!(output, "* {uid} FETCH (UID {uid} BODY[] {{{size}}}\r\n{text})\r\n")
            } else {
                write!(output, "* {uid} FETCH (UID {uid} RFC822.SIZE {size} INTERNALDATE \"{date}\")\r\n")
            }
        })
    }

    fn each_of(
        &mut self,
        mailbox: &Mailbox,
        uids: &str,
        write: impl Fn(&mut Vec<u8>, &StoredMail) -> io::Result<()>,
    ) -> io::Result<()> {
        let (ranges, mails) = (ranges(uids), mailbox.watch());
        let mails = mails.borrow();
        let mut wanted =
            mails.kept.iter().filter(|mail| ranges.iter().any(|range| range.contains(&mail.uid)));
        wanted.try_for_each(|mail| write(&mut self.wire.output, mail))
    }
}

/// Reads a set such as `3,5:7,9:*`.
fn ranges(uids: &str) -> Vec<RangeInclusive<u32>> {
    let range = |text: &str| {
        let (first, last) = text.split_once(':').unwrap_or((text, text));
        Some(first.parse().ok()?..=last.parse().unwrap_or(u32::MAX))
    };
    uids.split(',').filter_map(range).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;
    use tokio::io::DuplexStream;

    struct Client(Wire<DuplexStream>);

    impl Client {
        /// It has signed in to a new mailbox.
        async fn new() -> (Self, Mailbox) {
            let (mailboxes, (near, far)) = (Arc::new(Mailboxes::new()), tokio::io::duplex(1 << 16));
            let (mut client, mailbox) = (Self(Wire::new(near)), mailboxes.add("help@shop.invalid"));
            tokio::spawn(serve(Arc::clone(&mailboxes), far));
            client.say("a LOGIN \"help@shop.invalid\" \"guess\"\r\n", "a NO").await;
            client.say("a UID SEARCH UID 1:*\r\n", "a BAD").await;
            client
                .say(&format!("a LOGIN \"help@shop.invalid\" \"{}\"\r\n", mailboxes.password), "a OK")
                .await;
            (client, mailbox)
        }

        /// Gives all that the server says, once that contains some words.
        async fn say(&mut self, line: &str, words: &str) -> String {
            self.0.output.extend(line.as_bytes());
            while !String::from_utf8_lossy(self.0.unread()).contains(words) {
                tokio::time::timeout(Duration::from_secs(10), self.0.receive()).await.expect(words).unwrap();
            }
            let length = self.0.unread().len();
            String::from_utf8_lossy(self.0.take(length)).into_owned()
        }
    }

    #[tokio::test]
    async fn a_mail_is_announced_whether_it_comes_before_the_wait_or_in_it() {
        let (mut client, mailbox) = Client::new().await;
        client.say("a EXAMINE \"INBOX\"\r\n", "[UIDNEXT 1]").await;
        mailbox.deliver("first".into());
        client.say("a IDLE\r\n", "* 1 EXISTS").await;
        mailbox.deliver("second".into());
        client.say("", "* 2 EXISTS").await;
        client.say("DONE\r\n", "a OK").await;
        let fetched = client.say("a UID FETCH 2 (UID BODY.PEEK[])\r\n", "a OK").await;
        assert_eq!(fetched, "* 2 FETCH (UID 2 BODY[] {6}\r\nsecond)\r\na OK done\r\n");
    }

    #[tokio::test]
    async fn only_mails_that_were_read_long_ago_are_forgotten() {
        let (mut client, mailbox) = Client::new().await;
        (0..1_000).for_each(|_| mailbox.deliver(String::new()));
        assert!(client.say("a UID SEARCH UID 1:*\r\n", "a OK").await.starts_with("* SEARCH 1 2 3 "));
        assert!(client.say("a UID SEARCH UID 999:*\r\n", "a OK").await.starts_with("* SEARCH 999 1000\r\n"));
        assert!(client.say("a UID SEARCH UID 1:*\r\n", "a OK").await.starts_with("* SEARCH 899 900 "));
    }
}
