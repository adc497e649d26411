//! The certificates, keys and tokens of a closed installation, made by the commands that an operator uses.

use super::process::Launch;
use crate::scenario::{Member, Span};
use anyhow::{Context, Result};
use base64::prelude::{BASE64_STANDARD, BASE64_URL_SAFE_NO_PAD, Engine};
use ring::rand::{SystemRandom, generate};
use std::net::Ipv4Addr;
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};

pub const YEAR: Span = Span::seconds(365 * 86_400);

pub struct Keys {
    program: PathBuf,
    folder: PathBuf,
}

fn random() -> Result<[u8; 32]> {
    Ok(generate(&SystemRandom::new()).ok().context("the system has no entropy")?.expose())
}

/// A secret that an address can hold.
pub fn password() -> Result<String> {
    Ok(BASE64_URL_SAFE_NO_PAD.encode(random()?))
}

impl Keys {
    pub async fn create(program: &Path, folder: PathBuf) -> Result<Self> {
        std::fs::DirBuilder::new().mode(0o700).create(&folder)?;
        let keys = Self { program: program.to_owned(), folder };
        Launch::new(program).words(&["certs", "ca"]).flag("--dir", &keys.folder).output().await?;
        let signer = |name| {
            let key = Launch::new(program).words(&["token", "key"]).flag("--key", keys.file(name));
            key.flag("--keys", keys.file("keys.json"))
        };
        signer("operator.key").output().await?;
        signer("tier.key").flag("--role", "administrator,supervisor,agent,service").output().await?;
        for role in ["operator", "monitor"] {
            let issue = Launch::new(program).words(&["token", "issue", "--name", "chaos", "--valid", "30d"]);
            let token = issue.flag("--role", role).flag("--key", keys.file("operator.key")).output().await?;
            std::fs::write(keys.file(&format!("{role}.token")), token)?;
        }
        std::fs::write(keys.file("messages.key"), BASE64_STANDARD.encode(random()?))?;
        std::fs::write(keys.file("media.secret"), password()?)?;
        Ok(keys)
    }

    pub fn file(&self, name: &str) -> PathBuf {
        self.folder.join(name)
    }

    /// Issues or replaces a member's certificate, for its own address and that of the relays.
    pub async fn certify(&self, member: Member, address: Ipv4Addr, valid: Span) -> Result<()> {
        let issue =
            Launch::new(&self.program).words(&["certs", if member.is_node() { "node" } else { "web" }]);
        let issue = issue.flag("--dir", &self.folder).flag("--name", member.to_string());
        issue
            .flag("--host", format!("127.0.0.1,{address}"))
            .flag("--valid", valid.to_string())
            .output()
            .await?;
        Ok(())
    }

    /// Adds the flags that close a member's ports.
    pub fn close(&self, launch: Launch, member: Member) -> Launch {
        launch
            .flag("--tls-cert", self.file(&format!("{member}.crt")))
            .flag("--tls-key", self.file(&format!("{member}.key")))
            .flag("--tls-ca", self.file("ca.crt"))
            .flag("--token-keys", self.file("keys.json"))
    }
}
