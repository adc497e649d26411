//! Tests the e-mail action against a scripted SMTP server.

use crate::{Caller, OPEN, outside, prepared, verdict};
use automations::{Attempt, Connection, Request, Service, VerifiedAddresses};
use channels::email::read;
use flows::rule::Context;
use outside::{Cause, Fault};
use rand::{RngExt, SeedableRng};
use serde_json::json;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpListener;

const HEADERS: [&str; 11] = [
    "Auto-Submitted",
    "Content-Transfer-Encoding",
    "Content-Type",
    "Date",
    "From",
    "MIME-Version",
    "Message-ID",
    "Subject",
    "To",
    "X-Auto-Response-Suppress",
    "X-Loop",
];

fn connection(port: u16) -> Connection {
    let typed = json!({ "from": " Shop <Rules@Shop.test>", "smtp_host": "127.0.0.1", "smtp_port": port, "smtp_security": "plain" });
    let settings = Service::Mail.check(typed.as_object().unwrap()).unwrap();
    Connection { id: "c1".to_owned(), service: Service::Mail, settings, ..Connection::default() }
}

/// An e-mail whose subject and text are a customer's message.
fn request(to: &[&str], message: &str) -> Result<Request, Fault> {
    let action = json!({ "kind": "mail", "to": to, "subject": "Re {message}", "text": "{message}" });
    let mut context = Context { message: message.to_owned(), ..Context::default() };
    "eva@shop.test".clone_into(&mut context.agent.email);
    prepared(&connection(25), action, &context, &VerifiedAddresses::default())
}

fn header(request: &Request, name: &str) -> String {
    request.shown(&connection(25), &[]).headers[name].clone()
}

/// The reply to the command with a given prefix. Without a reply, the server closes the connection.
#[derive(Clone, Copy)]
struct Script {
    at: &'static str,
    answer: &'static str,
}

const TAKES_IT: Script = Script { at: ".", answer: "250 taken" };

#[derive(Default)]
struct Received {
    recipients: Vec<String>,
    mail: String,
}

/// Serves one session, up to the script's line.
async fn serve(listener: TcpListener, script: Script) -> Received {
    let mut stream = BufReader::new(listener.accept().await.unwrap().0);
    let (mut received, mut answer, mut is_in_mail) = (Received::default(), "220 ready", false);
    loop {
        stream.write_all(format!("{answer}\r\n").as_bytes()).await.unwrap();
        let mut line = String::new();
        while stream.read_line(&mut line).await.unwrap() > 0 && is_in_mail && line != ".\r\n" {
            received.mail += line.strip_prefix('.').unwrap_or(&line);
            line.clear();
        }
        received.recipients.extend(line.trim().strip_prefix("RCPT TO:").map(str::to_owned));
        if line.is_empty() {
            return received;
        }
        if line.starts_with(script.at) {
            if !script.answer.is_empty() {
                stream.write_all(format!("{}\r\n", script.answer).as_bytes()).await.unwrap();
            }
            return received;
        }
        is_in_mail = line == "DATA\r\n";
        answer = if is_in_mail { "354 go on" } else { "250 ok" };
    }
}

struct Sent {
    verdict: String,
    received: Received,
}

async fn send(request: &Request, script: Script, gate: &Caller) -> Sent {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let (outside, connection) = (outside(), connection(listener.local_addr().unwrap().port()));
    let attempt = automations::perform(&outside, &connection, request, Attempt::default(), gate);
    let (performed, received) = tokio::join!(attempt, serve(listener, script));
    Sent { verdict: verdict(&performed.outcome), received }
}

#[test]
fn a_variable_is_one_recipient_at_most() {
    for (message, to) in [
        (" Ana@Customer.test ", "eva@shop.test, ana@customer.test"),
        ("Ana Ruiz <ana@customer.test>", "eva@shop.test, ana@customer.test"),
        ("eva@shop.test", "eva@shop.test"),
        ("", "eva@shop.test"),
        ("none", "eva@shop.test"),
        ("a@one.test,b@two.test", "eva@shop.test"),
        ("a@one.test\r\nBcc: b@two.test", "eva@shop.test"),
        ("\"a,b\"@one.test", "eva@shop.test"),
    ] {
        assert_eq!(
            header(&request(&["{agent.email}", "{message}"], message).unwrap(), "To"),
            to,
            "{message}"
        );
    }
    let fault = request(&["{contact.email}"], "Hi").unwrap_err();
    assert_eq!(
        fault,
        Cause::Unsendable.with("the e-mail has no recipient: {contact.email} gives no address here")
    );
}

#[test]
fn a_subject_is_one_line() {
    for (message, subject) in [
        ("Hi\r\nBcc: x@y.test\r\n\r\nbody", "Re Hi Bcc: x@y.test body"),
        ("a\u{85}b\u{2028}c\0d", "Re a b c d"),
        ("=?utf-8?Q?=0D=0A?=", "Re = ?utf-8?Q?=0D=0A?="),
        (&"x".repeat(2_000), &format!("Re {}…", "x".repeat(246))),
    ] {
        assert_eq!(header(&request(&["a@shop.test"], message).unwrap(), "Subject"), subject);
    }
}

#[test]
fn a_reply_may_name_the_long_id_in_encoded_words() {
    let answer =
        b"From: a@b.test\r\nIn-Reply-To: =?utf-8?q?=3Cautomation-c1=2E?=\r\n =?utf-8?q?d1=40shop=2Etest=3E?=\r\n\r\nGot it";
    assert_eq!(read::read(answer).in_reply_to, ["automation-c1.d1@shop.test"]);
}

#[tokio::test]
async fn the_smtp_reply_decides_whether_to_retry() {
    let request = request(&["a@shop.test"], "Hi").unwrap();
    for (at, answer, expected) in [
        (".", "250 taken", "done"),
        ("MAIL", "421 closing", "again provider_down"),
        ("RCPT", "450 greylisted", "again recipient_deferred"),
        ("DATA", "", "again provider_down"),
        (".", "451 try later", "again provider_down"),
        ("MAIL", "553 not your address", "refused unverified_sender"),
        ("RCPT", "550 unknown", "refused declined"),
        (".", "554 spam", "refused declined"),
        (".", "", "unclear no_answer"),
    ] {
        let Sent { verdict, received } = send(&request, Script { at, answer }, OPEN).await;
        assert_eq!(verdict, expected, "{at} {answer}");
        if at == "." {
            assert_eq!(read::read(received.mail.as_bytes()).message_id, "automation-c1.deed-1@shop.test");
            assert!(received.mail.contains("\r\nAuto-Submitted: auto-generated\r\n"));
        }
    }
}

#[tokio::test]
async fn nothing_leaves_through_a_shut_gate() {
    let sent = send(&request(&["a@shop.test"], "Hi").unwrap(), TAKES_IT, &Caller { is_open: false }).await;
    assert_eq!((&*sent.verdict, &*sent.received.mail), ("again store", ""));
}

#[tokio::test]
async fn any_text_stays_text() {
    const PIECES: [&str; 20] = [
        "\r\n",
        "\n",
        "\r",
        "\r\n.\r\n",
        ".",
        " ",
        "\t",
        "\0",
        "\u{85}",
        "\u{2028}",
        "Bcc: ",
        "x@y.test",
        ",",
        "<",
        ">",
        "=?utf-8?Q?=0A?=",
        "ñ",
        "😀",
        "RCPT TO:<z@y.test>",
        "abcdefghijklmnopqrstuvwxyz0123456789",
    ];
    for seed in 0..100 {
        let mut random = rand_chacha::ChaCha8Rng::seed_from_u64(seed);
        let length = random.random_range(1..40);
        let message: String = (0..length).map(|_| PIECES[random.random_range(0..PIECES.len())]).collect();
        let request = request(&["a@shop.test", "{message}"], &message).unwrap();
        let Received { recipients, mail } = send(&request, TAKES_IT, OPEN).await.received;
        assert!(recipients.len() <= 2 && recipients[0] == "<a@shop.test>", "seed {seed}");

        let head = mail.split_once("\r\n\r\n").unwrap().0;
        assert!(!head.replace("\r\n", "").contains(['\r', '\n', '\0']), "seed {seed}");
        let starts = head.lines().filter(|line| !line.starts_with([' ', '\t']));
        let mut names: Vec<&str> = starts.map(|line| line.split(':').next().unwrap()).collect();
        names.sort_unstable();
        assert_eq!(names, HEADERS, "seed {seed}");

        let (shown, mail) = (request.shown(&connection(25), &[]), read::read(mail.as_bytes()));
        assert_eq!(mail.subject, shown.headers["Subject"], "seed {seed}");
        assert!(mail.text.split_whitespace().eq(shown.body.split_whitespace()), "seed {seed}");
    }
}
