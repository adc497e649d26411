//! The start of a connection: both sides name their versions, and then prove that they know the secret.

use super::frames::{self, Binary, Stream};
use super::secret::Secret;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::io::{self, ErrorKind};

const VERSION: u32 = 1;
const MESSAGE_BYTES_MAX: usize = 4_096;

#[derive(Serialize, Deserialize)]
struct Hello {
    versions: Vec<u32>,
    nonce: [u8; 16],
}

#[derive(Serialize, Deserialize)]
struct Proof {
    signatures: Vec<Binary>,
}

#[derive(Serialize, Deserialize)]
struct Verdict {
    /// The server signs only for a client that it has accepted, so a stranger gets nothing to guess the secret from.
    accepted: Option<Proof>,
}

pub(crate) async fn as_client(stream: &mut impl Stream, secret: Option<&Secret>) -> io::Result<()> {
    let (own, theirs) = greet(stream).await?;
    let proof = Proof::new(secret, &challenge(b"client", own, theirs));
    frames::write(stream, &frames::encode(&proof)).await?;
    let verdict: Verdict = receive(stream).await?;
    verdict.accepted.ok_or_else(wrong_secret)?.check(secret, &challenge(b"server", theirs, own))
}

pub(crate) async fn as_server(stream: &mut impl Stream, secret: Option<&Secret>) -> io::Result<()> {
    let (own, theirs) = greet(stream).await?;
    let proof: Proof = receive(stream).await?;
    let outcome = proof.check(secret, &challenge(b"client", theirs, own));
    let accepted = outcome.is_ok().then(|| Proof::new(secret, &challenge(b"server", own, theirs)));
    frames::write(stream, &frames::encode(&Verdict { accepted })).await?;
    outcome
}

impl Proof {
    fn new(secret: Option<&Secret>, challenge: &[u8]) -> Self {
        Self { signatures: secret.map(|secret| secret.sign(challenge)).unwrap_or_default() }
    }

    fn check(&self, secret: Option<&Secret>, challenge: &[u8]) -> io::Result<()> {
        let is_valid = secret.is_none_or(|secret| secret.accepts(challenge, &self.signatures));
        if is_valid { Ok(()) } else { Err(wrong_secret()) }
    }
}

/// The role keeps one side's signature from being sent back as the other's.
fn challenge(role: &[u8], signer_nonce: [u8; 16], verifier_nonce: [u8; 16]) -> Vec<u8> {
    [role, &signer_nonce, &verifier_nonce].concat()
}

/// Returns our nonce and the peer's.
async fn greet(stream: &mut impl Stream) -> io::Result<([u8; 16], [u8; 16])> {
    let own = Hello { versions: vec![VERSION], nonce: crate::random_bytes() };
    frames::write(stream, &frames::encode(&own)).await?;
    let theirs: Hello = receive(stream).await?;
    if !theirs.versions.contains(&VERSION) {
        return Err(io::Error::other("the media server and the web instance are too many releases apart"));
    }
    Ok((own.nonce, theirs.nonce))
}

async fn receive<T: DeserializeOwned>(stream: &mut impl Stream) -> io::Result<T> {
    let json = frames::read(stream, MESSAGE_BYTES_MAX).await?;
    frames::decode(&json).ok_or_else(|| io::Error::other("the peer speaks another protocol"))
}

fn wrong_secret() -> io::Error {
    io::Error::new(
        ErrorKind::PermissionDenied,
        "the secrets differ: give both sides the same media_secret_file",
    )
}
